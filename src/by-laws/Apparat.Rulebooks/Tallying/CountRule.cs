namespace Apparat.Rulebooks;

/// <summary>A number of a meeting that a rule can count, or take a share of.</summary>
public enum MeetingNumber
{
    /// <summary>All who may vote, present or not; for a board, those in office.</summary>
    Members,

    /// <summary>The members and the empty seats.</summary>
    Seats,

    /// <summary>The members who are there themselves.</summary>
    InPerson,

    /// <summary>The members who are there themselves or by proxy.</summary>
    Present,

    /// <summary>The votes for and against, without abstentions; in an election, the valid ballots.</summary>
    Cast,

    /// <summary>The votes in favour; in an election, those of each candidate.</summary>
    Yes,

    /// <summary>The votes against.</summary>
    No,

    /// <summary>The signatures on a request.</summary>
    Signed,

    /// <summary>The meetings that have passed the motion.</summary>
    MeetingsPassed,

    /// <summary>The abstentions.</summary>
    Abstain,
}

/// <summary>One thing that a rule asks for: the votes in favour must be two thirds of those present.</summary>
/// <param name="Counted">What must be enough.</param>
/// <param name="Amount">The least that is enough: a number, a share, or more than either.</param>
/// <param name="Of">What a share is taken of.</param>
public sealed record CountTest(MeetingNumber Counted, Quantity Amount, MeetingNumber Of = MeetingNumber.Members)
{
    /// <summary>Whether the amount is the most that is allowed, as in "unless more than a tenth object".</summary>
    public bool AtMost { get; init; }

    /// <summary>The one in "a third plus one"; -2 for "all but two".</summary>
    public int Plus { get; init; }

    /// <summary>Whether a share is rounded down to a whole number. Otherwise a part of a vote short is too few.</summary>
    public bool RoundsDown { get; init; }

    /// <summary>Whether a share is rounded to the nearest whole number, and a half up.</summary>
    public bool RoundsToNearest { get; init; }

    /// <summary>The number in "a tenth or 20, whichever is fewer".</summary>
    public int? OrNumber { get; init; }

    /// <summary>Whether the smaller of the share and <see cref="OrNumber"/> holds, and not the larger.</summary>
    public bool TakesFewer { get; init; }

    /// <summary>The 8 in "a fifth, but at least 8 and at most 30". The 30 is <see cref="OrNumber"/>, with <see cref="TakesFewer"/>.</summary>
    public int? Floor { get; init; }

    /// <summary>How many members its base leaves out: one in "two thirds of the other directors".</summary>
    public int LeavesOut { get; init; }

    /// <summary>Whether it counts people although their votes have weights, as a quorum of "twenty owners" does.</summary>
    public bool CountsHeads { get; init; }

    internal RequiredCount Required =>
        new(Amount)
        {
            Plus = Plus,
            RoundsDown = RoundsDown,
            RoundsToNearest = RoundsToNearest,
            OrNumber = OrNumber,
            TakesFewer = TakesFewer,
            Floor = Floor,
        };

    internal MajorityBase Base =>
        Of switch
        {
            MeetingNumber.Cast => MajorityBase.Voting,
            MeetingNumber.Present or MeetingNumber.InPerson => MajorityBase.Present,
            _ => MajorityBase.Members,
        };

    internal static CountTest From(RequiredCount count, MeetingNumber counted, MeetingNumber of) =>
        new(counted, count.Amount, of)
        {
            Plus = count.Plus,
            RoundsDown = count.RoundsDown,
            RoundsToNearest = count.RoundsToNearest,
            OrNumber = count.OrNumber,
            TakesFewer = count.TakesFewer,
            Floor = count.Floor,
        };
}

/// <summary>What it takes to decide something. All its tests must hold.</summary>
public sealed record CountRule
{
    /// <summary>Who must be there. Without a test, the quorum is not tested.</summary>
    public ImmutableArray<CountTest> Quorum { get; init; } = [];

    /// <summary>The votes that it takes. Without a test, the candidates with the most votes win.</summary>
    public ImmutableArray<CountTest> Majority { get; init; } = [];
}
