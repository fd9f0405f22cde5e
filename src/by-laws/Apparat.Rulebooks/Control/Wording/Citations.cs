namespace Apparat.Rulebooks;

/// <summary>Cites several clauses briefly.</summary>
internal static class Citations
{
    private const string Clause = "clause ";

    /// <summary>" (clause 3)", " (clauses 9, 11)", or nothing.</summary>
    public static string Of(IEnumerable<Excerpt> sentences) =>
        sentences
            .DistinctBy(one => one.Citation)
            .OrderBy(one => string.Concat(NumberOf(one).Split('.', '(').Select(part => part.PadLeft(4))), StringComparer.Ordinal)
            .ToList() switch
        {
            [] => "",
            [_, _, ..] all when all.TrueForAll(IsNumbered) =>
                $" (clauses {string.Join(all.Exists(one => one.Citation.Contains(',')) ? "; " : ", ", all.Select(NumberOf))})",
            var all => $" ({string.Join("; ", all.Select(one => one.Citation))})",
        };

    /// <summary>"4.2", or the whole citation of a clause without a number.</summary>
    public static string NumberOf(Excerpt sentence) => IsNumbered(sentence) ? sentence.Citation[Clause.Length..] : sentence.Citation;

    private static bool IsNumbered(Excerpt sentence) => sentence.Citation.StartsWith(Clause, StringComparison.Ordinal);
}
