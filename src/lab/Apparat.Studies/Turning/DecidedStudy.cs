namespace Apparat.Studies;

/// <summary>
/// When an outcome was decided. Asks in steps: the probability on a coarse grid of months; every month between the grid points that jump
/// most; the largest monthly jumps once more with new random draws; then the moves at the largest of them, chosen on one half of the runs
/// and measured on the other.
/// </summary>
internal sealed class DecidedStudy : IStudy<Decided>
{
    private readonly Scenario _scenario;
    private readonly Statement _said;
    private readonly PathOfHistory _path;
    private readonly ulong _seed;
    private readonly int _runs;
    private readonly DecidedSizes _sizes;
    private readonly Func<TurningPoint, ImmutableArray<PossibleMove>> _moves;

    /// <summary>Which outcome, along which history.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="said">What is said of the last day.</param>
    /// <param name="path">The history that unfolds.</param>
    /// <param name="sizes">How fine and how many; null for the defaults.</param>
    /// <param name="moves">What could still have been done at a turning point; null to search no moves.</param>
    public DecidedStudy(
        Scenario scenario,
        Statement said,
        PathOfHistory path,
        DecidedSizes? sizes = null,
        Func<TurningPoint, ImmutableArray<PossibleMove>>? moves = null
    )
    {
        (_scenario, _said, _path, _seed) = (scenario, said, path, path.SeedOfBranches);
        _sizes = sizes ?? new DecidedSizes();
        _runs = _sizes.Runs;
        _moves = moves ?? (_ => []);
    }

    private int Turns => _scenario.Calendar.Turns;

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar)
    {
        foreach (var step in Steps(soFar))
        {
            if (soFar.Missing(step) is { Count: > 0 } missing)
                return missing;
        }
        return [];
    }

    public Decided Read(EnsembleSet ensembles)
    {
        var turning = TurningPoints(ensembles);
        var measured = Jumps(ensembles).Count(t => JumpOf(ensembles, t, t + 1, Measuring).Counts.Runs > 0);
        return new Decided
        {
            Scenario = _scenario,
            Statement = _said.Text,
            Sentence = _said.Sentence,
            Path = _path,
            Points =
            [
                .. Grid()
                    .Union(Months(ensembles))
                    .Order()
                    .Select(t => (new Turn(t), DayOf(t), Value(ensembles.Rows(Plan(t, Choosing)))))
                    .Where(p => p.Item3.IsDefined),
            ],
            Measured = measured,
            TurningPoints = turning,
            Moves = [.. BestMoves(ensembles, turning)],
            Seed = _seed,
            Worlds = WorldRun.Of(Steps(ensembles).SelectMany(s => s), ensembles),
            IsComplete = Needs(ensembles).Count == 0,
        };
    }

    // One step after the other; a later step is worked out from what the earlier ones gave.
    private IEnumerable<IEnumerable<EnsemblePlan>> Steps(EnsembleSet soFar)
    {
        yield return Grid().SelectMany(t => UntilEnough(soFar, [Plan(t, Choosing)]));
        yield return Months(soFar).SelectMany(t => UntilEnough(soFar, [Plan(t, Choosing)]));
        yield return UntilEnough(soFar, [.. Jumps(soFar).SelectMany(t => new[] { Plan(t, Measuring), Plan(t + 1, Measuring) })]);
        var searched = Searched(TurningPoints(soFar)).ToList();
        // The runs that choose a move are not shown, so the first step of them will do.
        var choosingMoves = _sizes.StopsEarly ? [.. Choosing.Take(EnoughRuns.Step)] : Choosing;
        yield return searched.SelectMany(p => _moves(p).Select(m => Plan(p.Turn.Index, choosingMoves, m.Change)));
        yield return searched.SelectMany(p =>
            UntilEnough(soFar, [Plan(p.Turn.Index, Measuring), .. Best(soFar, p).Select(b => Plan(p.Turn.Index, Measuring, b.Move.Change))])
        );
    }

    // Versions that are compared get the same runs: those that are enough for all of them, or else one step more than they have.
    private EnsemblePlan[] UntilEnough(EnsembleSet soFar, EnsemblePlan[] plans)
    {
        for (var runs = EnoughRuns.Step; _sizes.StopsEarly && runs < _runs; runs += EnoughRuns.Step)
        {
            var shorter = Array.ConvertAll(plans, plan => plan with { Numbers = plan.Numbers[..runs] });
            if (soFar.Missing(shorter).Count > 0 || shorter.All(plan => EnoughRuns.For(Value(soFar.Rows(plan)))))
                return shorter;
        }
        return plans;
    }

    private ImmutableArray<int> Choosing => [.. Enumerable.Range(0, _runs)];

    private ImmutableArray<int> Measuring => [.. Enumerable.Range(_runs, _runs)];

    private IEnumerable<int> Grid() =>
        Enumerable.Range(0, ((Turns - 1) / _sizes.Step) + 1).Select(i => i * _sizes.Step).Append(Turns).Distinct();

    // The months inside the intervals of the grid that jump most.
    private IEnumerable<int> Months(EnsembleSet soFar)
    {
        var grid = Grid().ToList();
        return grid.Zip(grid.Skip(1))
            .Select(i => (From: i.First, Until: i.Second, Jump: JumpOf(soFar, i.First, i.Second, Choosing)))
            .Where(i => MayTurn(i.Jump))
            .OrderByDescending(i => Math.Abs(i.Jump.Change.Value))
            .ThenBy(i => i.From)
            .Take(_sizes.Refined)
            .SelectMany(i => Enumerable.Range(i.From, i.Until - i.From + 1));
    }

    // The months that jump most in the runs used for selection.
    private IEnumerable<int> Jumps(EnsembleSet soFar)
    {
        var known = Months(soFar).Union(Grid()).ToHashSet();
        return known
            .Where(t => known.Contains(t + 1))
            .Select(t => (Turn: t, Jump: JumpOf(soFar, t, t + 1, Choosing)))
            .Where(j => MayTurn(j.Jump))
            .OrderByDescending(j => Math.Abs(j.Jump.Change.Value))
            .ThenBy(j => j.Turn)
            .Take(_sizes.TurningPoints)
            .Select(j => j.Turn);
    }

    // A stretch that changed no run would not be shown, so a quick answer looks no closer at it.
    private bool MayTurn(Difference jump) => _sizes.StopsEarly ? jump.Counts.OnlyFirst + jump.Counts.OnlySecond > 0 : jump.Counts.Runs > 0;

    private ImmutableArray<TurningPoint> TurningPoints(EnsembleSet soFar) =>
        [
            .. Jumps(soFar)
                .Select(t => new TurningPoint(new Turn(t), DayOf(t), JumpOf(soFar, t, t + 1, Measuring)))
                .Where(t => t.Jump.Counts is { OnlyFirst: > 0 } or { OnlySecond: > 0 })
                .OrderByDescending(t => Math.Abs(t.Jump.Change.Value))
                .ThenBy(t => t.Turn.Index),
        ];

    private IEnumerable<TurningPoint> Searched(ImmutableArray<TurningPoint> turning) =>
        (turning.IsEmpty && _sizes.TriesDeeds ? [FirstDay] : turning).Take(_sizes.Searched);

    // What chance never turns, a deed still may.
    private TurningPoint FirstDay => new(new Turn(0), DayOf(0), JumpOf(new EnsembleSet(), 0, 0, []));

    private IEnumerable<(PossibleMove Move, int Searched)> Best(EnsembleSet soFar, TurningPoint at) =>
        _moves(at)
            // Giving up would outweigh every deed, so the best deed is shown beside it.
            .GroupBy(m => (m.Actor, m.Change is Intervention))
            .Select(g =>
                (
                    Move: g.Select(m => (Move: m, Effect: EffectOf(soFar, at, m, Choosing)))
                        .Where(x => x.Effect.Counts.Runs > 0)
                        .OrderByDescending(x => Math.Abs(x.Effect.Change.Value))
                        .FirstOrDefault()
                        .Move,
                    Searched: g.Count()
                )
            )
            .Where(b => b.Move is not null);

    private IEnumerable<BestMove> BestMoves(EnsembleSet soFar, ImmutableArray<TurningPoint> turning) =>
        Searched(turning)
            .SelectMany(at =>
                Best(soFar, at)
                    .Select(b => new BestMove(
                        at,
                        b.Move,
                        EffectOf(soFar, at, b.Move, Measuring),
                        b.Searched,
                        Passport.Of(
                            $"from {at.Day:yyyy-MM}: {b.Move.Actor} {b.Move.Text}",
                            _said.Sentence,
                            Plan(at.Turn.Index, Measuring, b.Move.Change),
                            Plan(at.Turn.Index, Measuring),
                            soFar
                        )
                    ))
                    .Where(b => b.Effect.Counts.Runs > 0)
                    .OrderByDescending(b => Math.Abs(b.Effect.Change.Value))
            );

    private Difference EffectOf(EnsembleSet soFar, TurningPoint at, PossibleMove move, ImmutableArray<int> numbers) =>
        Difference.Of(_said, soFar.Rows(Plan(at.Turn.Index, numbers, move.Change)), soFar.Rows(Plan(at.Turn.Index, numbers)));

    // With what lies between known, less without.
    private Difference JumpOf(EnsembleSet soFar, int from, int until, ImmutableArray<int> numbers) =>
        Difference.Of(_said, soFar.Rows(Plan(until, numbers)), soFar.Rows(Plan(from, numbers)));

    private Estimate Value(Rows rows) => Proportion.Wilson(_said.In(rows).LongCount(v => v > 0.5), rows.Count);

    private DateOnly DayOf(int turn) => turn >= Turns ? _scenario.Calendar.Until : _scenario.Calendar.FirstDayOf(new Turn(turn));

    private EnsemblePlan Plan(int turn, ImmutableArray<int> numbers, Amendment? move = null) =>
        new(_scenario, AmendmentListFlattener.Join([_path.KnownBefore(_scenario, turn), move]), _seed, numbers) { Watched = _said.Watched };
}

/// <summary>How many months are examined, and with how many runs.</summary>
public sealed record DecidedSizes
{
    /// <summary>Runs per point. A selected point is measured again with the same number of new runs.</summary>
    public int Runs { get; init; } = 400;

    /// <summary>Months between the points of the grid.</summary>
    public int Step { get; init; } = 6;

    /// <summary>Intervals of the grid that are followed month by month.</summary>
    public int Refined { get; init; } = 3;

    /// <summary>The number of turning points to report.</summary>
    public int TurningPoints { get; init; } = 5;

    /// <summary>Turning points at which moves are searched.</summary>
    public int Searched { get; init; } = 1;

    /// <summary>Whether deeds are among the moves, which makes about three times as many.</summary>
    public bool TriesDeeds { get; init; }

    /// <summary>Whether a point gets fewer runs if those are <see cref="EnoughRuns"/>.</summary>
    internal bool StopsEarly { get; init; }
}
