namespace Apparat.Model.Effects;

/// <summary>How the person for one seat is chosen. The choice of a qualifier comes before that of its rule.</summary>
public abstract record SeatChoice : IEffect
{
    /// <summary>The person chosen; nobody leaves the seat to the next choice, or empty.</summary>
    public abstract PersonId Pick(Ballot ballot, Seat seat);
}

/// <summary>A body votes. Most votes win, unless a qualifier asks for a majority; where that qualifier is not followed, a simple one is needed.</summary>
internal sealed record ChoiceByVote(OrganId Voters, Tail? Threshold = null, Majority? Needed = null) : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) =>
        ballot.Voted(Voters, seat, Threshold is null || ballot.Decides(Threshold, seat) ? Needed : Majority.Simple);
}

/// <summary>The holder of an office, or the head of a body, names the person.</summary>
internal sealed record ChoiceByHead(OrganId Maker) : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) => ballot.Named(Maker, seat);
}

/// <summary>Each member of a body names the people for an equal part of the seats.</summary>
internal sealed record ChoiceByEachMember(OrganId Body) : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) => ballot.NamedByItsMember(Body, seat);
}

/// <summary>The members of a branch elect its leader.</summary>
internal sealed record ChoiceByBranch : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) => ballot.ChosenByBranch(seat);
}

/// <summary>A lot is drawn among the eligible.</summary>
internal sealed record ChoiceByLot : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) => ballot.Lot(seat);
}

/// <summary>The longest-serving eligible member of a body takes the seat.</summary>
internal sealed record ChoiceBySeniority(OrganId Body) : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) => ballot.Senior(Body, seat);
}

/// <summary>A choice that is made only for the seats where a qualifier is followed.</summary>
internal sealed record ChoiceIfFollowed(Tail Qualifier, SeatChoice Choice) : SeatChoice
{
    public override PersonId Pick(Ballot ballot, Seat seat) => ballot.Decides(Qualifier, seat) ? Choice.Pick(ballot, seat) : PersonId.None;
}

/// <summary>A choice that the word works out itself.</summary>
public sealed record CustomChoice(Func<Ballot, Seat, PersonId> Choose) : SeatChoice
{
    /// <inheritdoc/>
    public override PersonId Pick(Ballot ballot, Seat seat) => Choose(ballot, seat);
}
