namespace Apparat.Seats;

/// <summary>The votes of an office-holder, each as a row with a mark for every member: opponents on the left, backers on the right.</summary>
internal sealed class HolderVotesPicture(OfficeHolderVotes contest)
{
    /// <summary>The smallest body comes first, since it is the easiest to read.</summary>
    public Html Figure
    {
        get
        {
            var (shown, lineUp) = (
                contest.Recount.Shown.ToHashSet(),
                new VoteLineUpPicture(contest.PositionsIn, Means, ("newcomers", "earlier members"))
            );
            var bodies = Html.Each(contest.ByBody.OrderBy(VoteLineUpPicture.Size), body =>
                lineUp.Body(
                    $"{(body.Key.Length > 0 ? body.Key : "The votes")}{Finding(body)}",
                    VoteLineUpPicture.Size(body),
                    body.Where(shown.Contains).Select(Row)
                )
            );
            return lineUp.Figure(contest.Votes, "newcomer", bodies);
        }
    }

    private string Finding(IEnumerable<RecountedVote> votes) =>
        votes.All(contest.OldWon)
            ? $": {(votes.Any(v => v.Vote.HasPresumptions) ? "probably " : "")}a majority even without newcomers"
            : "";

    private (RecountedVote, string, Html?, SeatPlan) Row(RecountedVote v)
    {
        var what = v.Vote.Rivals.IsEmpty ? v.Vote.Title : $"v. {string.Join(", ", v.Vote.Rivals.SelectMany(r => r.Split(" and ")))}";
        var note =
            contest.NewWon(v) ? Html.In("em.with", $"newcomers gave majority")
            : contest.NeededAllies(v) ? Html.In("em.ally", $"allies could tip it")
            : Html.If(contest.IsLost(v), Html.In("em.against", $"outnumbered"));
        return (v, what, note, SeatPlan.Of(v, contest.Holder));
    }

    private string Means(LineUpPosition stand) =>
        stand switch
        {
            LineUpPosition.With => $"for {contest.Name}",
            LineUpPosition.Ally => "allies, later defeated",
            LineUpPosition.Against => "against",
            _ => "neutral or unconfirmed",
        };
}
