namespace Apparat.Studies;

/// <summary>
/// Finds the claims a line may mean, by counting words. Both are rewritten with the record's own names; words of no weight are left out;
/// a claim is near if it has at least half of the line's words and at least two, and if every year and number the line gives stands in
/// it. It is meant if it has all of them and the line has nearly all of its words too: none that turns or bounds what it says may be
/// missing, and none at all where it asserts several things.
/// </summary>
internal sealed class SimilarClaimFinder(ImmutableArray<JudgedClaim> claims, Func<string, string> named)
{
    private const double Enough = 0.5;
    private const double Near = 0.2;
    private const double NearlyAll = 0.8;
    private const int Shown = 3;

    private static readonly HashSet<string> Light = WordScanner.Set(
        "a about an and are as at be been but by came come did do does for from had has have he her him his how in is it its of on one only or over she so that the "
            + "their them then there these they this to until up was were what when which who why will with would"
    );

    private static readonly HashSet<string> Denying = Stems("not never nobody none no without");

    // "Against putting him out", "under one in a hundred": without the word the claim is another.
    private static readonly HashSet<string> Turning = Stems(
        "against all alone after before between every fewer less offered prepared proposed refused tried twice under wanted whole wrong"
    );

    /// <summary>Answers a line.</summary>
    public Answer Ask(string line, Saying? saying, DatedRecord record)
    {
        var matches = claims
            .Select(c => Match(line, c))
            .OfType<ClaimMatch>()
            .OrderByDescending(m => m.IsMeant)
            .ThenBy(m => m.Opposite)
            .ThenByDescending(m => m.Overlap)
            .ToList();
        return new(
            line,
            saying,
            saying is null ? null : JudgedReading.Of(new("", [saying]), record),
            [.. matches.Where(m => m.Overlap >= matches[0].Overlap - Near).Take(Shown)]
        );
    }

    private ClaimMatch? Match(string line, JudgedClaim claim) =>
        claim
            .Claim.Also.Prepend(claim.Claim.Words)
            .Select(w => Compare(line, w, claim.Claim.Readings.Any(r => r.Sayings.Length > 1)))
            .OfType<(double Overlap, bool Opposite, bool IsMeant)>()
            .OrderByDescending(m => m.IsMeant)
            .ThenBy(m => m.Opposite)
            .ThenByDescending(m => m.Overlap)
            .Select(m => new ClaimMatch(claim, m.Overlap, m.Opposite, m.IsMeant))
            .FirstOrDefault();

    private (double Overlap, bool Opposite, bool IsMeant)? Compare(string line, string wording, bool severalThings)
    {
        var (asked, said) = (Words(line), Words(wording));
        var own = asked.Where(w => !Denying.Contains(w)).ToHashSet();
        var shared = own.Count(said.Contains);
        var sameNumbers = own.Where(w => char.IsAsciiDigit(w[0])).All(said.Contains);
        if (own.Count == 0 || shared < 2 || shared < Enough * own.Count || !sameNumbers)
            return null;
        var missing = said.Where(w => !Denying.Contains(w) && !own.Contains(w)).ToList();
        var isMeant =
            shared == own.Count
            && (
                missing.Count == 0
                || (!severalThings && shared >= NearlyAll * (shared + missing.Count) && !missing.Exists(Turning.Contains))
            );
        return ((double)shared / own.Count, asked.Any(Denying.Contains) != said.Any(Denying.Contains), isMeant);
    }

    private HashSet<string> Words(string text) => Stems(named(text));

    private static HashSet<string> Stems(string text) =>
        [.. WordScanner.Words(text).SelectMany(w => w.Split('\'')).Where(w => !Light.Contains(w)).Select(Stemmer.Stem)];
}
