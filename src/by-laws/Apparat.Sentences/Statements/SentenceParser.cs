namespace Apparat.Sentences;

/// <summary>Splits a sentence into statements and shows each to the frames.</summary>
internal static class SentenceParser
{
    private const int MostStatements = 20;

    public static SentenceParseResult Read(string text, Token[] tokens, ReadingContext context)
    {
        var words = WordOrderNormaliser.Plain(BodyMentionMarker.Mark(tokens, context), context);
        var notes = new SentenceParseResult(text, words);
        foreach (var clause in Clauses(words))
        {
            var (main, conditions) = StatementGrammar.WithoutConditions(clause);
            foreach (
                var part in StatementGrammar
                    .Statements(main)
                    .SelectMany(p => WordOrderNormaliser.Relatives(p).Prepend(p))
                    .DefaultIfEmpty([])
                    .Take(MostStatements)
            )
            {
                // A condition belongs to the statement that it follows. One that opens the sentence belongs to all.
                var own = conditions.FindAll(c =>
                    clause.TakeWhile(t => t != c[0]).LastOrDefault(t => t.Symbol is not ("," or "and" or "but") && main.Contains(t))
                        is not { } before
                    || part.Contains(before)
                );
                var statement = new ParsedStatement(part, own, clause, context, notes);
                notes.Statements.Add(statement);
                RuleFrame.ReadWithAll(statement);
                if (!notes.HasUsed(statement))
                    LookAgain(statement);
                context.Follow(statement);
            }
        }
        foreach (var statement in notes.Statements.Where(s => !notes.IsRead || !notes.HasUsed(s)))
            RuleGuesser.Offer(statement);
        return notes;
    }

    // No list of wordings is complete, so what no frame knows is read once more: first in shorter forms, then by its key words.
    private static void LookAgain(ParsedStatement whole)
    {
        var (stated, offered) = (whole.Notes.ReadCount, whole.Notes.Offered.Count);
        bool IsUnread() => (whole.Notes.ReadCount, whole.Notes.Offered.Count) == (stated, offered);
        foreach (var shorter in StatementShortener.Of(whole.Main).TakeWhile(_ => IsUnread()))
            RuleFrame.ReadWithAll(new(shorter, whole.Conditions, whole.Clause, whole.Context, whole.Notes));
        if (IsUnread() && offered == 0 && KeyWordTrustChecker.MayBeTaken(whole))
            RuleFrame.ReadWithAll(new(whole.Main, whole.Conditions, whole.Clause, whole.Context, whole.Notes) { IsSkimmed = true });
    }

    // A semicolon ends a clause, unless it only separates the entries of a list or comes before a proviso.
    private static IEnumerable<Token[]> Clauses(Token[] words)
    {
        var clause = new List<Token>();
        for (var at = 0; at < words.Length; at++)
        {
            var word = words[at];
            if (word.Symbol != ";")
                clause.Add(word);
            else if (
                words[(at + 1)..].TakeWhile(t => t.Symbol != ";").ToArray().Trimmed() is var next
                && (next.At(0) is "provided" or "except" || WordLists.Verbs.Contains(next.At(0)) || StatementGrammar.MainVerb(next) <= 0)
            )
                clause.Add(new(",", word.Source, word.Start, word.End));
            else
            {
                yield return clause.ToArray().Trimmed();
                clause.Clear();
            }
        }
        yield return clause.ToArray().Trimmed();
    }
}
