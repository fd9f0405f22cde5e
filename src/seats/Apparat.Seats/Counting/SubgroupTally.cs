namespace Apparat.Seats;

/// <summary>All that the result of a vote among some members depends on.</summary>
/// <param name="Heads">Their sides.</param>
/// <param name="Second">The sides of those among them who count for the rule's second condition.</param>
/// <param name="Casting">The side of the casting vote, if it is with them.</param>
internal readonly record struct SubgroupTally(SideCount Heads, SideCount Second, Side? Casting)
{
    /// <summary>Whether all who count for the second condition were taken away.</summary>
    public bool HasLostSecond { get; private init; }

    public static SubgroupTally Of(Vote vote)
    {
        var members = Of(vote, vote.Stances);
        return members with { Casting = vote.CastingVote ?? members.Casting };
    }

    public static SubgroupTally Of(Vote vote, IEnumerable<MemberStance> some)
    {
        var tally = default(SubgroupTally);
        foreach (var stance in some)
            tally = tally.Plus(stance, vote);
        return tally;
    }

    public SubgroupTally Plus(MemberStance stance, Vote vote) =>
        new(
            Heads.Plus(stance.Side, stance.Weight),
            vote.Rule.CountsTwice(stance.Seat) ? Second.Plus(stance.Side, stance.Weight) : Second,
            stance.Seat.Member == vote.Chair ? stance.Side : Casting
        );

    /// <summary>The casting vote leaves with the member who has it, and a second condition with its group.</summary>
    public SubgroupTally Without(SubgroupTally part) =>
        new(Heads.Without(part.Heads), Second.Without(part.Second), part.Casting is null ? Casting : null)
        {
            HasLostSecond = Second.Members > 0 && part.Second == Second,
        };
}
