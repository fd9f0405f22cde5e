namespace Apparat;

/// <summary>Adds the recount's figure to each cause that has one.</summary>
internal static class CauseRecountAnnotator
{
    public static MarkedEssay AddTo(MarkedEssay essay, string scenario, Scenario read, CancellationToken cancel)
    {
        var votes =
            essay.Causes.Any(c => c.Cause.Recount.Length > 0) && Recount.Of(scenario, read, cancel: cancel) is { } recount
                ? new RecountResults(recount.Record, recount.UsualNewcomers).Votes
                : [];
        var since = DateText.MonthOf(read.Calendar.From);
        return essay with { Causes = [.. essay.Causes.Select(c => c with { Recount = Figure(c.Cause.Recount, votes, since) })] };
    }

    private static string? Figure(string which, IReadOnlyList<RecountedVote> votes, string since)
    {
        var vote = votes.FirstOrDefault(v => which == "all" || DateText.Iso(v.Vote.Date) == which);
        if (vote is null)
            return null;
        var body = votes.Where(v => v.Vote.Roster == vote.Vote.Roster).ToList();
        var figure =
            which == "all"
                ? $"In the {vote.Vote.Roster.Body}, members seated by {since} were enough for the majority in {body.Count(v => v.OldWereEnough)} of {body.Count} recounted votes."
                : $"{vote.Vote.Title} ({vote.Vote.Roster.Body}, {DateText.MonthOf(vote.Vote.Date)}): {vote.Old.For} to {vote.Old.Against} among members seated by {since}, "
                    + $"and {vote.New.For} to {vote.New.Against} among later ones.";
        return vote.Vote.HasPresumptions ? $"{figure} Sides are partly presumed: these are not ballots." : figure;
    }
}
