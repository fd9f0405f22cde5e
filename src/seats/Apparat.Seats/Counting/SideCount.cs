namespace Apparat.Seats;

/// <summary>How a motion ends, from worst to best for its movers.</summary>
internal enum VoteResult
{
    Lost,

    /// <summary>It has exactly half where it needs more, and so fails.</summary>
    Tied,
    Carried,
}

/// <summary>How many of a group stand on each side. A member with several votes counts as that many.</summary>
public readonly record struct SideCount(int For, int Against, int Abstain = 0, int Absent = 0, int Unknown = 0)
{
    internal int Members => For + Against + Abstain + Absent + Unknown;

    internal bool IsSplit => For > 0 && Against > 0;

    /// <summary>Whether none of them took a side, or may have.</summary>
    internal bool IsSilent => For + Against + Unknown == 0;

    internal int this[Side side] =>
        side switch
        {
            Side.For => For,
            Side.Against => Against,
            Side.Abstain => Abstain,
            Side.Absent => Absent,
            _ => Unknown,
        };

    internal static SideCount Of(IEnumerable<MemberStance> stances) =>
        stances.Aggregate(default(SideCount), (count, s) => count.Plus(s.Side, s.Weight));

    internal SideCount Plus(Side side, int more = 1) =>
        side switch
        {
            Side.For => this with { For = For + more },
            Side.Against => this with { Against = Against + more },
            Side.Abstain => this with { Abstain = Abstain + more },
            Side.Absent => this with { Absent = Absent + more },
            _ => this with { Unknown = Unknown + more },
        };

    internal SideCount Without(SideCount part) =>
        new(For - part.For, Against - part.Against, Abstain - part.Abstain, Absent - part.Absent, Unknown - part.Unknown);

    /// <summary>The votes that carry a motion if this group is the whole body.</summary>
    internal int Needed(MajorityRule rule) => Math.Max(1, rule.Least.Needed(Base(rule)));

    internal VoteResult Result(MajorityRule rule) =>
        For >= Needed(rule) ? VoteResult.Carried
        : rule.Least == MajorityRule.OverHalf && 2 * For == Base(rule) ? VoteResult.Tied
        : VoteResult.Lost;

    private int Base(MajorityRule rule) =>
        rule.Of switch
        {
            MajorityBase.Voting => For + Against,
            MajorityBase.Present => For + Against + Abstain,
            _ => Members,
        };
}
