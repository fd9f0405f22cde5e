namespace Apparat.History;

/// <summary>
/// Finds the claims that are like a line, by counting words. Both are rewritten with the record's own names; words of no weight are left out;
/// a claim is near if it has at least half of the line's words and at least two, and if every year and number the line gives stands in
/// it.
/// </summary>
internal sealed class SimilarClaimFinder(ImmutableArray<JudgedClaim> claims, Func<string, string> named)
{
    private const double Enough = 0.5;
    private const double Near = 0.2;
    private const int Shown = 3;

    private static readonly HashSet<string> Light = WordScanner.Set(
        "a about an and are as at be been but by came come did do does for from had has have he her him his how in is it its of on one only or over she so that the "
            + "their them then there these they this to until up was were what when which who why will with would not never nobody none no without"
    );

    /// <summary>The closest first.</summary>
    public ImmutableArray<ClaimMatch> For(string line)
    {
        var asked = Words(line);
        var matches = claims
            .Select(claim => new ClaimMatch(
                claim,
                claim.Claim.Also.Prepend(claim.Claim.Words).Max(wording => Overlap(asked, Words(wording)))
            ))
            .Where(match => match.Overlap >= Enough)
            .OrderByDescending(match => match.Overlap)
            .ToList();
        return [.. matches.Where(match => match.Overlap >= matches[0].Overlap - Near).Take(Shown)];
    }

    private static double Overlap(HashSet<string> asked, HashSet<string> said) =>
        asked.Count(said.Contains) is > 1 and var shared && asked.Where(w => char.IsAsciiDigit(w[0])).All(said.Contains)
            ? (double)shared / asked.Count
            : 0;

    private HashSet<string> Words(string text) => Stems(named(text));

    private static HashSet<string> Stems(string text) =>
        [.. WordScanner.Words(text).SelectMany(w => w.Split('\'')).Where(w => !Light.Contains(w)).Select(Stemmer.Stem)];
}
