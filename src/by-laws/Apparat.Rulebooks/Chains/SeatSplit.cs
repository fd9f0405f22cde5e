namespace Apparat.Rulebooks;

internal enum Likelihood
{
    No,
    Maybe,
    Yes,
}

/// <summary>The groups of seats of one body, and whether some of them are a majority at every size that it can have.</summary>
internal sealed class SeatSplit
{
    // Assumed: a body whose size the rules leave open has at least this many seats.
    private const int FewestAssumed = 5;

    private readonly long _fewestUncounted;
    private readonly long _mostUncounted;

    public SeatSplit(ImmutableArray<SeatGroup> groups, SizeRow? size)
    {
        var counted = groups.Sum(group => (long)group.Seats);
        // Once the seats add up, none is left for anybody else.
        if (counted == size?.Most && groups.All(group => group.Amount == SeatCountQualifier.Exactly || group.By == SeatChooser.Unknown))
            groups = groups.RemoveAll(group => !group.IsCounted);
        // A guessed size may show that seats are missing, but must not decide how many "the rest" are.
        if (!groups.All(group => group.IsCounted) && (size is { Certainty: Certainty.PleaseCheck, IsDraft: true } || size?.Most <= counted))
            size = null;
        var exact = groups.Where(group => group.Amount == SeatCountQualifier.Exactly).Sum(group => (long)group.Seats);
        Groups =
            groups.IsEmpty ? [new(SeatChooser.Unknown, SeatCountQualifier.Rest)]
            : groups.All(group => group.IsCounted) && size?.Least - counted is > 0 and var left
                ? groups.Add(new(SeatChooser.Unknown, SeatCountQualifier.Exactly, (int)left))
            : groups;

        // Seats that need not be filled come on top of the smallest size, as far as there is room.
        _mostUncounted = Math.Max(1, (size?.Most ?? int.MaxValue) - counted);
        _fewestUncounted = Math.Clamp((size?.Least ?? FewestAssumed) - exact, 1, _mostUncounted);
    }

    /// <summary>Seats for which no row accounts are a group of their own, whose chooser is unknown.</summary>
    public ImmutableArray<SeatGroup> Groups { get; }

    /// <summary>Whether the size of the body would tell how many seats each chooser fills.</summary>
    public bool FollowsFromSize => Groups.Where(group => !group.IsCounted).DistinctBy(group => group.By.Id).Count() <= 1;

    /// <summary>Whether a chooser fills most of the seats, at every size.</summary>
    public bool GivesMostTo(string chooser) => IsMajority([.. Groups.Select(group => group.By.Id == chooser)]) == Likelihood.Yes;

    /// <param name="isWon">For each group, whether a side has it.</param>
    /// <param name="taken">The seats that it has within the other groups.</param>
    public Likelihood IsMajority(bool[] isWon, long taken = 0)
    {
        var (won, lost) = (new List<SeatGroup>(), new List<SeatGroup>());
        for (var at = 0; at < isWon.Length; at++)
            (isWon[at] ? won : lost).Add(Groups[at]);
        if (taken == 0 && (IsMinority(won) || lost.Exists(group => group.Amount == SeatCountQualifier.Most)))
            return Likelihood.No;
        if (IsMinority(lost) || won.Exists(group => group.Amount == SeatCountQualifier.Most))
            return Likelihood.Yes;

        // Groups of which it is only known that each is a minority are taken as equal.
        if (Groups.All(group => group.Amount == SeatCountQualifier.Few))
            return won.Count > lost.Count ? Likelihood.Yes : Likelihood.No;

        var lead = (won.Sum(group => (long)group.Seats) + taken) - (lost.Sum(group => (long)group.Seats) - taken);
        var (least, most) = (won.TrueForAll(group => group.IsCounted), lost.TrueForAll(group => group.IsCounted)) switch
        {
            (true, true) => (lead, lead),
            (false, true) => (lead + _fewestUncounted, lead + _mostUncounted),
            (true, false) => (lead - _mostUncounted, lead - _fewestUncounted),
            (false, false) => (lead - _mostUncounted, lead + _mostUncounted),
        };
        return least > 0 ? Likelihood.Yes
            : most > 0 ? Likelihood.Maybe
            : Likelihood.No;
    }

    private static bool IsMinority(List<SeatGroup> groups) => groups is [] or [{ Amount: SeatCountQualifier.Few }];
}
