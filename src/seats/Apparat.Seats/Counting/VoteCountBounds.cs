namespace Apparat.Seats;

/// <summary>A group's count when its unknown sides fall as badly, and as well, for the motion as the recorded totals allow.</summary>
internal sealed record VoteCountBounds(SideCount Worst, SideCount Best, MajorityRule Rule)
{
    /// <summary>The count for the rule's second condition.</summary>
    public VoteCountBounds? Second => HasLostSecond ? null : OfSecondGroup;

    /// <summary>The side of the casting vote, if the group has it.</summary>
    public Side? Casting { get; private init; }

    public VoteResult AtWorst => Lower(Worst.Result(RuleAtWorst), Second?.AtWorst);

    public VoteResult AtBest => Lower(Best.Result(RuleAtBest), Second?.AtBest);

    /// <summary>The votes that carry the motion, leaving a second condition aside.</summary>
    public (int AtWorst, int AtBest) Needed => (Worst.Needed(RuleAtWorst), Best.Needed(RuleAtBest));

    /// <summary>Null if the unknown sides decide it.</summary>
    public bool? Carries =>
        AtWorst == VoteResult.Carried ? true
        : AtBest == VoteResult.Carried ? null
        : false;

    /// <summary>How many must change sides to turn the result; null if it is open. A chair who is one of them takes the casting vote along.</summary>
    public (int Least, int Most)? BreakEven =>
        Carries switch
        {
            true => (Math.Max(1, WithChairTurnedFrom(Side.For).SpareAtWorst + 1), SpareAtBest + 1),
            false => (Math.Max(1, -WithChairTurnedFrom(Side.Against).SpareAtBest), -SpareAtWorst),
            null => null,
        };

    /// <summary>Whether the casting vote follows the side of a member.</summary>
    private bool HasChair { get; init; }

    private VoteCountBounds? OfSecondGroup { get; init; }

    /// <inheritdoc cref="SubgroupTally.HasLostSecond"/>
    private bool HasLostSecond { get; init; }

    private MajorityRule RuleAtWorst => RuleIf(Casting is Side.Unknown ? Side.Against : Casting);

    private MajorityRule RuleAtBest => RuleIf(Casting is Side.Unknown ? Side.For : Casting);

    private MajorityRule LosingTies => Rule.Least == MajorityRule.Half ? Rule with { Least = MajorityRule.OverHalf } : Rule;

    private MajorityRule WinningTies => Rule.Least == MajorityRule.OverHalf ? Rule with { Least = MajorityRule.Half } : Rule;

    private int SpareAtWorst => Math.Min(Worst.For - Needed.AtWorst, Second?.SpareAtWorst ?? int.MaxValue);

    private int SpareAtBest => Math.Min(Best.For - Needed.AtBest, Second?.SpareAtBest ?? int.MaxValue);

    private VoteCountBounds WithChairTurnedFrom(Side winner) =>
        HasChair && Casting == winner ? this with { Casting = winner.Opposite() } : this;

    private MajorityRule RuleIf(Side? casting) =>
        casting switch
        {
            Side.For => WinningTies,
            Side.Against => LosingTies,
            _ => Rule,
        };

    public static VoteCountBounds Of(SubgroupTally group, SubgroupTally everybody, Vote vote) =>
        Of(group.Heads, everybody.Heads, vote.Totals, vote.Rule) with
        {
            HasLostSecond = group.HasLostSecond,
            OfSecondGroup = vote.Rule.Also is { } also ? Of(group.Second, everybody.Second, RecordedVoteTotals.None, also) : null,
            HasChair = vote is { Chair: not null, CastingVote: null },
            Casting = group.Casting,
        };

    /// <summary>The result on the sides that are given, where the unknown take none.</summary>
    public static VoteResult AsGiven(SubgroupTally group, MajorityRule rule) =>
        new VoteCountBounds(group.Heads, group.Heads, rule)
        {
            HasLostSecond = group.HasLostSecond,
            OfSecondGroup = rule.Also is { } also ? new(group.Second, group.Second, also) : null,
            Casting = group.Casting,
        }.AtWorst;

    /// <param name="side">The side that gains votes.</param>
    /// <param name="more">How many in all, and how many of them count for the second condition.</param>
    public VoteCountBounds Plus(Side side, (int All, int Second) more) =>
        this with
        {
            Worst = Worst.Plus(side, more.All),
            Best = Best.Plus(side, more.All),
            HasLostSecond = HasLostSecond && more.Second == 0,
            OfSecondGroup = OfSecondGroup?.Plus(side, (more.Second, 0)),
        };

    private static VoteCountBounds Of(SideCount group, SideCount everybody, RecordedVoteTotals totals, MajorityRule rule) =>
        new(
            Fill(group, everybody, totals, [Side.Against, Side.Abstain, Side.Absent, Side.For]),
            Fill(group, everybody, totals, [Side.For, Side.Absent, Side.Abstain, Side.Against]),
            rule
        );

    private static VoteResult Lower(VoteResult first, VoteResult? second) => second < first ? second.Value : first;

    // Each side takes as many of the unknown as it has room for. That gives the extreme under every rule: all rules rank the sides in
    // this order, and the limits nest (one for each recorded total, and one for all other sides together).
    private static SideCount Fill(SideCount group, SideCount everybody, RecordedVoteTotals totals, ReadOnlySpan<Side> order)
    {
        if (group.Unknown == 0)
            return group;
        var outsideTotals = everybody.Unknown;
        foreach (var side in order)
            outsideTotals -= totals.AreExact ? Room(side) ?? 0 : 0;
        foreach (var side in order)
        {
            var taken = Math.Min(group.Unknown, Room(side) ?? outsideTotals);
            outsideTotals -= Room(side) is null ? taken : 0;
            group = group.Plus(side, taken).Plus(Side.Unknown, -taken);
        }
        return group;

        int? Room(Side side) => totals[side] - everybody[side];
    }
}
