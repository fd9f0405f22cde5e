namespace Apparat.Seats;

/// <summary>The later votes of one body, recounted from another day.</summary>
internal sealed record RecountAtCutOff(DateOnly Day, string Body, ImmutableArray<RecountVerdict> Votes);

internal sealed class RecountResults
{
    private const int MostShown = 30;
    private const int ClosestShown = 12;
    private const int MostCutOffs = 7;

    public RecountResults(VotingRecord record, NewMemberCriterion newcomers)
    {
        (Record, Newcomers) = (record, newcomers);
        Votes = [.. record.Held.Select(v => new RecountedVote(v, newcomers))];
        WithNew = [.. Votes.Where(v => v.New.Members > 0)];
        Appointers = DecisiveVotesByAppointer.Of(Votes, record.Appointers, seat => seat.AppointedBy);
        Groups = DecisiveVotesByAppointer.Of(Votes, record.Groups, seat => seat.Group);
        Following = AppointeeLoyalty.Of(Votes);
        Seats = SeatLossRates.Of(record, vote => vote.HolderSide);
        SeatsBefore = SeatLossRates.Of(record.Before, vote => vote.HolderSide);
        OtherCutOffs = [.. CutOffs()];
        Shown = Votes.Length <= MostShown ? Votes : [.. Votes.OrderBy(Distance).Take(ClosestShown)];
    }

    public VotingRecord Record { get; }

    public NewMemberCriterion Newcomers { get; }

    public ImmutableArray<RecountedVote> Votes { get; }

    /// <summary>The votes in which a new member had a seat.</summary>
    public ImmutableArray<RecountedVote> WithNew { get; }

    public ImmutableArray<DecisiveVotesByAppointer> Appointers { get; }

    public ImmutableArray<DecisiveVotesByAppointer> Groups { get; }

    /// <summary>Null if no vote has a holder who took a side.</summary>
    public AppointeeLoyalty? Following { get; }

    /// <summary>What became of those who opposed the holder of each vote. Null without elections.</summary>
    public SeatLossRates? Seats { get; }

    public SeatLossRates? SeatsBefore { get; }

    /// <summary>All votes if they are few, and else the closest.</summary>
    public ImmutableArray<RecountedVote> Shown { get; }

    /// <summary>The same question from the ends of some years, evenly spread between the first vote and the last.</summary>
    public ImmutableArray<RecountAtCutOff> OtherCutOffs { get; }

    private IEnumerable<RecountAtCutOff> CutOffs()
    {
        var (first, years) = (Votes[0].Vote.Date.Year, Votes[^1].Vote.Date.Year - Votes[0].Vote.Date.Year);
        var count = Math.Min(years, MostCutOffs);
        return from body in Votes.GroupBy(v => v.Vote.Roster.Body)
            from step in Enumerable.Range(0, count)
            let since = new CameAfterCriterion(new(first + (step * years / count), 12, 31))
            let verdicts = body.Where(v => v.Vote.RosterOn > since.Day).Select(v => v.With(since).Verdict).ToImmutableArray()
            where verdicts.Length > 0
            select new RecountAtCutOff(since.Day, body.Key, verdicts);
    }

    // Votes with both old and new members come first, since only they can answer the question.
    private static (bool, int, bool) Distance(RecountedVote v) =>
        (v.New.Members == 0 || v.Old.Members == 0 || v.IsInDoubt, v.All.BreakEven?.Most ?? int.MaxValue, !v.NewDecided);
}
