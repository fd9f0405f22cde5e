namespace Apparat.Rulebooks;

/// <summary>The end of a tied election.</summary>
/// <param name="Winners">Those of the tied candidates who won.</param>
/// <param name="Means">"by lot" or "on a casting vote".</param>
internal sealed record BrokenTie(string[] Winners, string Means)
{
    public const string ByLot = "by lot";

    public bool IsByLot => Means == ByLot;

    /// <summary>The candidates between whom a lot or one more vote would decide.</summary>
    public static string[] LevelIn(CountResult result, MeetingTally tally) =>
        result.Verdict == CountVerdict.NobodyElected
        && tally is { Places: 1, Candidates: [{ IsNobody: false } one, { IsNobody: false } other] }
        && one.Votes == other.Votes
        && result.Majority is [_, ..] tests
        && tests.All(counted => MeetingCount.Apply(counted.Test, WithOneMoreForFirst(tally)).Holds == true)
            ? [one.Name, other.Name]
            : [.. result.Tied];

    /// <summary>The result stays as it is unless the winners were level, and fill the places that are left.</summary>
    public CountResult ApplyTo(CountResult result, MeetingTally tally) =>
        Winners.All(LevelIn(result, tally).Contains) && result.Elected.Length + Winners.Length == tally.Places
            ? result with
            {
                Verdict = CountVerdict.Elected,
                Elected = [.. result.Elected, .. Winners],
                Tied = [.. LevelIn(result, tally)],
            }
            : result;

    // The further vote is also one of those cast.
    private static MeetingTally WithOneMoreForFirst(MeetingTally tally)
    {
        var first = tally.Candidates[0] with { Votes = tally.Candidates[0].Votes + tally.Step };
        return tally with { Yes = first.Votes, Cast = tally.Cast + tally.Step, Candidates = tally.Candidates.SetItem(0, first) };
    }
}
