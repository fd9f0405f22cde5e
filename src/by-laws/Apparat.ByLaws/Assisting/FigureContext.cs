namespace Apparat.ByLaws;

/// <summary>Tells the figures of one sentence from each other by the words around them: "open 21 days before, and close 14 days before".</summary>
internal static class FigureContext
{
    private static readonly HashSet<string> Common = WordScanner.Set(
        "shall must will have that than with from least atleast atmost within before after prior notice vote member meeting require need take only every each"
    );

    /// <summary>Whether both are numbers, both shares or both periods.</summary>
    public static bool AreAlike(Token a, Token b) => KindOf(a) is { } kind && kind == KindOf(b);

    /// <summary>Whether a story turns a figure's limit round, or its words do not show that it means this figure of the quoted ones.</summary>
    public static bool FitsAnother(Token[] story, Token said, FoundQuotation quotation, Token repeated)
    {
        var sentence = quotation.Tokens;
        var (words, own) = (PartOf(story, said), PartOf(sentence, repeated));
        return (LimitOf(story, said), LimitOf(sentence, repeated)) is ("atleast", "atmost") or ("atmost", "atleast")
            || Alike(sentence, repeated).Any(other => (other.Value, other.Unit) != (repeated.Value, repeated.Unit) && MayBeMeant(other));

        // Where both fit as well, only a quotation that leaves the other out tells them apart.
        bool MayBeMeant(Token other)
        {
            if (
                NounOf(story, said) is { } noun
                && NounOf(sentence, repeated) is { } its
                && (noun == its) != (noun == NounOf(sentence, other))
            )
                return noun != its;
            var theirs = PartOf(sentence, other);
            var (forOwn, forOther) = (Weigh(own, theirs), Weigh(theirs, own));
            return !theirs.Contains(repeated) && (quotation.Has(other) ? forOther >= forOwn : forOther > (1.5 * forOwn) + 0.2);
        }

        // A word that only one part has counts the more, the nearer it stands.
        double Weigh(Token[] part, Token[] without)
        {
            var telling = part.Select(StemOf).Except(without.Select(StemOf)).OfType<string>().ToHashSet();
            return words
                .Select(
                    (word, at) => StemOf(word) is { } stem && telling.Contains(stem) ? 1.0 / Math.Abs(at - Array.IndexOf(words, said)) : 0
                )
                .Sum();
        }
    }

    private static string? KindOf(Token word) =>
        word.Period is not null || word.Symbol == Token.Length ? Token.Length
        : word.Count is null ? null
        : word.Count.Amount.IsShare ? Token.Share
        : Token.Number;

    private static string? StemOf(Token word) =>
        KindOf(word) is null && word.Symbol.Length > 3 && !Common.Contains(word.Symbol) ? Stemmer.Stem(word.Symbol) : null;

    private static string? NounOf(Token[] text, Token figure) =>
        figure.Symbol == Token.Number && text.ElementAtOrDefault(Array.IndexOf(text, figure) + 1) is { IsPlural: true } noun
            ? noun.Symbol
            : null;

    // "No later than" is a least period before a day, but a longest one after it.
    private static string? LimitOf(Token[] text, Token figure) =>
        text.ElementAtOrDefault(Array.IndexOf(text, figure) - 1) is { Symbol: "atleast" or "atmost" } limit && !limit.Has("later", "latest")
            ? limit.Symbol
            : null;

    private static IEnumerable<Token> Alike(Token[] text, Token figure) =>
        text.Where((word, at) => AreAlike(word, figure) && !RequiredCountReader.IsPartOfAnother(text, at));

    // It reaches to the last comma or conjunction before each neighbour. Figures side by side, as in "10 or 20", share their words.
    private static Token[] PartOf(Token[] text, Token figure)
    {
        var places = Alike(text, figure).Select(word => Array.IndexOf(text, word)).ToList();
        var cuts = places
            .Zip(places.Skip(1))
            .Where(pair => text[pair.First..pair.Second].Any(word => StemOf(word) is not null))
            .Select(pair => Enumerable.Range(pair.First + 1, pair.Second - pair.First).LastOrDefault(Begins))
            .Where(cut => cut > 0)
            .ToList();
        var own = Array.IndexOf(text, figure);
        return text[cuts.LastOrDefault(cut => cut <= own)..cuts.FirstOrDefault(cut => cut > own, text.Length)];

        bool Begins(int at) =>
            text[at].Symbol is "," or ";" or "and" or "or" or "but"
            || figure.Source.AsSpan(text[at - 1].Start..text[at].End).Contains(". ", StringComparison.Ordinal);
    }
}
