namespace Apparat.Scenarios;

/// <summary>
/// Reads a clause's sentence that may be as it stands in a document. The lexicon's reader of prose gets only what fits no sentence pattern, so it never
/// changes the meaning of one that does.
/// </summary>
internal sealed class ClauseProseReader(BindingContext context)
{
    private const int MostOffers = 3;

    private ProseReader Reader => field ??= context.Lexicon.Prose?.Invoke(context.Names.Organs) ?? (_ => new([], [], [], false));

    /// <summary>What a sentence says; nothing, with a diagnostic, if it cannot be read. The words that this leaves out are added to a list.</summary>
    public IReadOnlyList<Word> Read(Grammar grammar, string text, Node node, List<string> leftOut)
    {
        var words = ReadAsItStands(grammar, text, node, leftOut);
        var onePerson = new AnyMemberActorChecker(context, other =>
            Reader(other).Rules.Prepend(other).Select(one => grammar.Read(one, null, 0)).OfType<Rule>()
        );
        foreach (var rule in words.OfType<Rule>())
            onePerson.Check(rule, text, node, grammar);
        return words;
    }

    private IReadOnlyList<Word> ReadAsItStands(Grammar grammar, string text, Node node, List<string> leftOut)
    {
        if (context.Sentence(grammar, text, node) is { } word)
            return [word];
        if (context.Diagnostics.TakeBack("APP201", "APP301", "APP303") is not { } error)
            return [];
        var reading = Reader(text);
        reading = reading with
        {
            LeftOut = reading.LeftOut.RemoveAll(words =>
                CountsAllSeats(words) && reading.Rules.All(rule => grammar.Read(rule, null, 0) is SelectionRule)
            ),
        };
        bool Fits(string sentence) => grammar.Read(sentence, null, 0) is not null;
        // A sentence pattern with a slip of the pen stays an error, so anything but prose must be understood to its last word.
        var isTypo = !IsProse(text) && error.Repair != Grammar.SeeAllPatterns;
        var isWhole = reading.LeftOut.IsEmpty && !reading.HasOtherMeanings;
        if (!(IsProse(text) || isWhole) || reading.Rules.IsEmpty || !reading.Rules.All(Fits))
        {
            var offers = isTypo ? [] : reading.Offers.Where(Fits).Take(MostOffers).ToList();
            var dropped = reading.LeftOut.Union(offers.Exists(offer => HeadCounts(offer).Any()) ? [] : HeadCounts(text)).ToList();
            var repair =
                offers.Count == 0
                    ? error.Repair
                    : $"If you mean {(offers.Count == 1 ? "this" : "one of these")}, write it: {Quoted(offers)}.{(dropped.Count == 0 ? "" : $" That leaves out {Quoted(dropped)}.")}";
            context.Diagnostics.Error(error.Code, error.Span, error.Message, error.Expected, repair);
            return [];
        }
        if (reading.LeftOut.IsEmpty)
            context.Diagnostics.Note("APP332", node.Span, $"Apparat reads this as {Quoted(reading.Rules)}.");
        else
            context.Diagnostics.Warning(
                "APP333",
                node.Span,
                $"Apparat reads this as {Quoted(reading.Rules)}. That leaves out {Quoted(reading.LeftOut)}.",
                repair: "If the reading is right, put it under \"means\" and the document's sentence under \"says\"."
            );
        leftOut.AddRange(reading.LeftOut);
        var known = context.Sentences.Count;
        Word[] words = [.. reading.Rules.Select(rule => context.Sentence(grammar, rule, node)).OfType<Word>()];
        // The formatter keeps the document's words, because the readings do not carry them all.
        context.Sentences.RemoveRange(known, context.Sentences.Count - known);
        context.Sentences.Add(new(node, text, text));
        return words;
    }

    // The reader of prose takes "two Directors" for their body.
    private IEnumerable<string> HeadCounts(string sentence)
    {
        var text = context.Names.AsDeclared(sentence.TrimEnd(' ', '.', ';'));
        var tokens = ScenarioToken.Of(text);
        return from at in Enumerable.Range(0, tokens.Count)
            where NumberWords.Value(tokens[at].Text) is not null || tokens[at].Text.All(char.IsAsciiDigit)
            let named = context.Names.Organ(tokens, at + 1)
            where named.Index >= 0
            select text[tokens[at].Start..tokens[named.End - 1].End];
    }

    // To elect "6 Stewards" to a body of six is to elect that body.
    private bool CountsAllSeats(string words) =>
        words.Split(' ', 2) is [var count, var name]
        && context.Names.OrganAt(context.Names.AsDeclared(name), 0) is { } named
        && named.End == name.Length
        && context.Names.Organs[named.Organ.Index].Seats is var seats
        && (count == $"{seats}" || NumberWords.Value(count) == seats);

    private static bool IsProse(string text) =>
        text.TrimEnd() is [.., '.' or ';'] || text.Split(' ').Any(w => w is "The" or "shall" or "will");

    private static string Quoted(IEnumerable<string> phrases) => string.Join("; ", phrases.Select(p => $"\"{p}\""));
}
