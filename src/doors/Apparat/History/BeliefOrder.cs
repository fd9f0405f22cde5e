namespace Apparat;

/// <summary>What to believe, and how long to simulate. These are the options of <c>apparat beliefs</c>.</summary>
public sealed record BeliefOrder
{
    internal const int UsualRuns = 1000;
    internal const int MostRuns = 100_000;
    internal const double MostDeference = 10;

    /// <summary>The share of members who supported the holder before the office, from 0 to 1; by default what the scenario assumes.</summary>
    public double? Support { get; init; }

    /// <summary>How far everybody leans to the leadership's motion, in log-odds from 0 to 10: 1 makes 73% of the undecided vote yes.</summary>
    public double Deference { get; init; }

    /// <summary>The runs of each version; by default 1,000. Without this and a seed, the table saved next to the scenario is used.</summary>
    public int? Runs { get; init; }

    /// <summary>The same seed gives identical results; by default 1922.</summary>
    public ulong? Seed { get; init; }

    /// <summary>The number of processor threads; 0 uses every core. The results do not depend on it.</summary>
    public int Threads { get; init; }

    /// <exception cref="VoteChoiceException">A number is out of its range.</exception>
    internal void Check()
    {
        if (Support is not (null or (>= 0 and <= 1)))
            throw new VoteChoiceException("The support must be a share from 0 to 1, such as 0.3.");
        if (Deference is not (>= 0 and <= MostDeference))
            throw new VoteChoiceException($"The deference must be a number from 0 to {MostDeference}.");
        if (Runs is < 1 or > MostRuns)
            throw new VoteChoiceException($"The number of runs must be 1 to {MostRuns:N0}.");
    }
}
