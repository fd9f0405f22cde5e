namespace Apparat.Studies;

/// <summary>A simulated run, from any month of which new runs can branch off with new random draws.</summary>
public sealed record PathOfHistory
{
    private static readonly ulong Fresh = Key.Of("fresh luck");

    private readonly ulong _seed;
    private readonly int _run;

    internal PathOfHistory(ulong seed, int run) => (_seed, _run) = (seed, run);

    /// <summary>In the reader's words.</summary>
    public string Name => Invariant($"run {_run}");

    /// <summary>The seed of the runs that go on from it.</summary>
    internal ulong SeedOfBranches => Key.Mix(_seed, Fresh);

    /// <summary>The version in which everything before a turn is as in this run.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="turn">The first turn that is open; 0 for nothing known.</param>
    public Amendment KnownBefore(Scenario scenario, int turn) => new Continue(_seed, _run, scenario.Calendar.FirstDayOf(new Turn(turn)));
}
