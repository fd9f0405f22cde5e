namespace Apparat.Rulebooks;

/// <summary>What a count comes to.</summary>
public enum CountVerdict
{
    /// <summary>A number is missing, or the numbers contradict each other.</summary>
    Open,

    /// <summary>The meeting may decide. The rule has no majority, or nobody has voted yet.</summary>
    Quorate,

    /// <summary>The meeting may not decide, whatever the votes.</summary>
    NoQuorum,

    /// <summary>Every test holds.</summary>
    Carried,

    /// <summary>A test of the majority fails.</summary>
    Lost,

    /// <summary>The sides are level and a casting vote would decide, or candidates are level for the last place.</summary>
    Tied,

    /// <summary>At least one candidate has won.</summary>
    Elected,

    /// <summary>No candidate has enough votes.</summary>
    NobodyElected,
}

/// <summary>One test, worked out.</summary>
/// <param name="Test">The test.</param>
/// <param name="Holds">Null if a number is missing.</param>
/// <param name="Needed">The fewest that are enough, or the most that are allowed; null if its base is not known.</param>
/// <param name="Had">How many there were; null if that is not known.</param>
/// <param name="Sum">The arithmetic in words: "Two thirds of 60 present is 40."</param>
public sealed record CountedTest(CountTest Test, bool? Holds, decimal? Needed, decimal? Had, string Sum)
{
    /// <summary>The number without which it cannot be decided; null if it is decided.</summary>
    public MeetingNumber? Missing { get; init; }
}

/// <summary>The verdict on a meeting's numbers, with every sum behind it.</summary>
/// <param name="Verdict">What it comes to.</param>
/// <param name="Quorum">One result for each test of the quorum; none means that the quorum was not tested.</param>
/// <param name="Majority">One for each test of the majority; in an election, for the leading candidate.</param>
public sealed record CountResult(CountVerdict Verdict, ImmutableArray<CountedTest> Quorum, ImmutableArray<CountedTest> Majority)
{
    /// <summary>The winners of an election, the most votes first.</summary>
    public ImmutableArray<string> Elected { get; init; } = [];

    /// <summary>The candidates who are level for the remaining places.</summary>
    public ImmutableArray<string> Tied { get; init; } = [];

    /// <summary>Why the numbers cannot all be true; null if they can.</summary>
    public string? Contradiction { get; init; }

    /// <summary>The fewest votes in favour that are enough; null if the rule asks for none, or a base is not known.</summary>
    public decimal? Needed =>
        Majority.Where(r => r.Test is { Counted: MeetingNumber.Yes, AtMost: false }).ToList() is var votes
        && votes.TrueForAll(r => r.Needed is not null)
            ? votes.Max(r => r.Needed)
            : null;

    /// <summary>The numbers that would decide the open tests.</summary>
    public ImmutableArray<MeetingNumber> Missing => [.. Quorum.Concat(Majority).Select(r => r.Missing).OfType<MeetingNumber>().Distinct()];

    /// <summary>Whether the motion was tied, and a casting vote gave the verdict.</summary>
    internal bool IsByCastingVote { get; init; }
}
