namespace Apparat.Studies;

/// <summary>A month in which the probability jumps.</summary>
/// <param name="Turn">The month.</param>
/// <param name="Day">Its first day.</param>
/// <param name="Jump">
/// How often the statement holds with this month known (first) and with only what came before known (second), with new random draws: the
/// largest of many jumps looks too large with the draws that selected it.
/// </param>
public sealed record TurningPoint(Turn Turn, DateOnly Day, Difference Jump)
{
    /// <summary>Whether the jump is clear: its interval excludes 0.</summary>
    public bool IsToldApart => Jump.Change is { IsDefined: true } c && (c.Low > 0 || c.High < 0);
}

/// <summary>Something an actor could have done from a month on.</summary>
/// <param name="Actor">Who.</param>
/// <param name="Text">What, in the reader's words.</param>
/// <param name="Change">The amendment that makes it so.</param>
public sealed record PossibleMove(string Actor, string Text, Amendment Change);

/// <summary>The move of an actor with the largest effect, among those searched.</summary>
/// <param name="At">The month from whose first day on it is made.</param>
/// <param name="Move">The move.</param>
/// <param name="Effect">
/// How often the statement holds with it (first) and without (second), with other random draws than those that selected it.
/// </param>
/// <param name="Searched">How many of the actor's moves were tried.</param>
/// <param name="Passport">The exact terms of the comparison.</param>
public sealed record BestMove(TurningPoint At, PossibleMove Move, Difference Effect, int Searched, Passport Passport);

/// <summary>When an outcome was decided: its probability as a run unfolds, the months in which it jumps, and what could still have been done.</summary>
public sealed record Decided : IAnswer
{
    /// <inheritdoc/>
    public required Scenario Scenario { get; init; }

    /// <summary>What is said of the last day.</summary>
    public required string Statement { get; init; }

    /// <summary>The same as a plain sentence without a full stop.</summary>
    public string Sentence
    {
        get => field ?? Statement;
        init;
    }

    /// <summary>Which run unfolds.</summary>
    public required PathOfHistory Path { get; init; }

    /// <summary>
    /// The first open turn, its first day, and the probability given all that came before; ascending, closer together where it jumps. The last
    /// one knows the whole history.
    /// </summary>
    public required ImmutableArray<(Turn Turn, DateOnly Day, Estimate Value)> Points { get; init; }

    /// <summary>How many months were measured because they seemed to turn it most.</summary>
    public required int Measured { get; init; }

    /// <summary>Those of them that turned any history at all, the largest first.</summary>
    public required ImmutableArray<TurningPoint> TurningPoints { get; init; }

    /// <summary>The largest turning point that is clear; null if there is none.</summary>
    public TurningPoint? Largest => TurningPoints.FirstOrDefault(t => t.IsToldApart);

    /// <summary>Each actor's best single move at the turning points looked at, the largest effect first.</summary>
    public required ImmutableArray<BestMove> Moves { get; init; }

    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Every version that was run.</summary>
    public required ImmutableArray<WorldRun> Worlds { get; init; }

    /// <inheritdoc/>
    public required bool IsComplete { get; init; }

    /// <summary>Doubts, the gravest first.</summary>
    public ImmutableArray<Warning> Cautions => Caution.AllFor(this);

    /// <inheritdoc/>
    public string Title => $"When was the outcome decided in {Path.Name}?";

    /// <inheritdoc/>
    public bool IsForward => false;

    /// <inheritdoc/>
    public bool TellsNecessity => false;

    /// <inheritdoc/>
    public IEnumerable<Difference> Differences => TurningPoints.Select(t => t.Jump);

    /// <inheritdoc/>
    public IEnumerable<DeedCount> Deeds => Worlds.Take(1).SelectMany(w => w.Deeds).Concat(Moves.SelectMany(m => m.Effect.Deeds));

    /// <inheritdoc/>
    public IEnumerable<(string Name, Estimate Value)> Estimates => Points.Select(p => ($"before {p.Day:yyyy-MM-dd}", p.Value));

    /// <summary>The first point from which the probability never leaves one side of a bound again; null if it does so only at the end, or never.</summary>
    /// <param name="bound">The bound, in (0.5,1): at least that, or at most one less that.</param>
    public (DateOnly Day, bool Holds)? Settled(double bound)
    {
        (DateOnly Day, bool Holds)? settled = null;
        foreach (var (_, day, value) in Points)
        {
            if (!value.IsDefined)
                continue;
            var side =
                value.Value >= bound ? true
                : value.Value <= 1 - bound ? false
                : (bool?)null;
            settled =
                side is not { } holds ? null
                : settled is { } before && before.Holds == holds ? settled
                : (day, holds);
        }
        return settled?.Day == Points[^1].Day ? null : settled;
    }
}
