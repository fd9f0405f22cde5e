namespace Apparat.History;

/// <summary>Words the recount's figure for the causes that have one.</summary>
/// <param name="name">The scenario, named as everywhere.</param>
internal sealed class CauseRecounts(string name, Scenario scenario, CancellationToken cancel)
{
    private IReadOnlyList<RecountedVote> Votes =>
        field ??= Recount.Of(name, scenario, cancel) is { } recount ? new RecountResults(recount.Record, recount.UsualNewcomers).Votes : [];

    public string? Of(StandardExplanation cause) =>
        cause.Recount.Length > 0 ? Figure(cause.Recount, Votes, DateText.MonthOf(scenario.Calendar.From)) : null;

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
