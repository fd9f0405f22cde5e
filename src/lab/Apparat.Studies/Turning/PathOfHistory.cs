namespace Apparat.Studies;

/// <summary>A course of events, real or simulated, from any month of which new runs can branch off.</summary>
public abstract record PathOfHistory
{
    /// <summary>In the reader's words.</summary>
    public abstract string Name { get; }

    /// <summary>The seed of the runs that go on from it.</summary>
    /// <param name="seed">The seed asked for.</param>
    public abstract ulong SeedOf(ulong seed);

    /// <summary>The version in which everything before a turn is as in the history.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="turn">The first turn that is open; 0 for nothing known.</param>
    public abstract Amendment? KnownBefore(Scenario scenario, int turn);
}

/// <summary>The recorded history: recorded seats are forced month by month, who follows whom evolves by the model.</summary>
internal sealed record RecordedPath : PathOfHistory
{
    public override string Name => "the recorded history";

    public override ulong SeedOf(ulong seed) => seed;

    public override Amendment? KnownBefore(Scenario scenario, int turn) =>
        turn == 0
            ? null
            : new Replay(
                turn >= scenario.Calendar.Turns ? scenario.Calendar.Until : scenario.Calendar.FirstDayOf(new Turn(turn)).AddDays(-1)
            );
}

/// <summary>A simulated run, repeated up to a month and continued with new random draws.</summary>
/// <param name="Run">Its number.</param>
internal sealed record SimulatedPath(ulong Seed, int Run) : PathOfHistory
{
    private static readonly ulong Fresh = Key.Of("fresh luck");

    public override string Name => Invariant($"run {Run}");

    public override ulong SeedOf(ulong seed) => Key.Mix(seed, Fresh);

    public override Amendment KnownBefore(Scenario scenario, int turn) =>
        new Continue(Seed, Run, scenario.Calendar.FirstDayOf(new Turn(turn)));
}
