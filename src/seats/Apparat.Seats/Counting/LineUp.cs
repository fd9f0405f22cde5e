namespace Apparat.Seats;

/// <summary>Where a member stands towards the office-holder. Each has its colour in the style sheets.</summary>
internal enum LineUpPosition
{
    Neither,
    Against,

    /// <summary>A backer whom the holder defeated in a later vote.</summary>
    Ally,
    With,
}

internal sealed record LineUpSeat(string Name, LineUpPosition Position, bool IsPresumed = false, decimal Votes = 1);

/// <summary>The votes for and against the office-holder.</summary>
internal readonly record struct LineUpVotes(decimal For, decimal Against)
{
    public bool Leads => For > Against;

    public string InShort => Invariant($"{For:0.##}-{Against:0.##}");

    public override string ToString() => Invariant($"{For:0.##} to {Against:0.##}");
}

/// <summary>The members of one body on one day: the holder, the other contenders, and the rest as they joined.</summary>
/// <param name="Body">Its name; empty if the tables name none.</param>
/// <param name="Seats">Without a vote, nobody but the holder has a side.</param>
/// <param name="Vote">The vote that shows their sides; null for none.</param>
internal sealed record LineUp(string Body, ImmutableArray<LineUpSeat> Seats, Vote? Vote)
{
    public LineUpVotes Count => new(VotesAt(LineUpPosition.With) + VotesAt(LineUpPosition.Ally), VotesAt(LineUpPosition.Against));

    public bool HasAllies => At(LineUpPosition.Ally).Any();

    /// <summary>The same if the allies had changed sides.</summary>
    public LineUp Switched =>
        this with
        {
            IsWon = null,
            Seats =
            [
                .. Seats.Select(seat => seat.Position == LineUpPosition.Ally ? seat with { Position = LineUpPosition.Against } : seat),
            ],
        };

    /// <summary>Without those whose side is only presumed.</summary>
    public LineUp Named => this with { Seats = Seats.RemoveAll(seat => seat.IsPresumed) };

    public bool LeadsOnlyByPresumption => Count.Leads && !Named.Count.Leads;

    /// <summary>Whether the holder won by the vote's own rule; null if that is open.</summary>
    public bool? IsWon { get; private init; }

    /// <summary>Who sat in a body on a day, without sides. Null if the tables have nobody.</summary>
    public static LineUp? On(DateOnly day, Roster roster, OfficeHolderVotes contest)
    {
        var seats =
            from seat in roster.Memberships
            where seat.Includes(day)
            let isHolder = seat.Member == contest.Holder
            orderby !isHolder, !contest.IsContender(seat.Member)
            select new LineUpSeat(seat.Member.Name, isHolder ? LineUpPosition.With : LineUpPosition.Neither, Votes: seat.Weight);
        return seats.Any() ? new(roster.Body, [.. seats], null) : null;
    }

    public static LineUp In(RecountedVote recounted, OfficeHolderVotes contest)
    {
        var (vote, positionOf) = (recounted.Vote, contest.PositionsIn(recounted));
        var seats =
            from stance in vote.Stances
            orderby stance.Seat.Member != contest.Holder, !contest.IsContender(stance.Seat.Member), stance.Seat.From
            let isPresumed = stance.Basis == SideEvidenceKind.Presumed
            select new LineUpSeat(stance.Seat.Member.Name, positionOf(stance), isPresumed, (decimal)stance.Weight / vote.Scale);
        return new(vote.Roster.Body, [.. seats], vote) { IsWon = recounted.Carries is null ? null : contest.IsWon(recounted) };
    }

    public IEnumerable<LineUpSeat> At(LineUpPosition position) => Seats.Where(seat => seat.Position == position);

    public IEnumerable<string> NamesAt(LineUpPosition position) => At(position).Select(seat => seat.Name);

    public LineUpPosition? PositionOf(string name) => Seats.FirstOrDefault(seat => seat.Name == name)?.Position;

    private decimal VotesAt(LineUpPosition position) => At(position).Sum(seat => seat.Votes);
}
