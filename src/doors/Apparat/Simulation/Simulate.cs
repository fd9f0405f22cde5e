namespace Apparat;

/// <summary>Simulates a scenario many times.</summary>
public static class Simulate
{
    /// <summary>The seed of every command, unless the user names another.</summary>
    internal const int UsualSeed = 1922;

    /// <summary>Runs handed to a runner at a time: what is held in memory, and the step in which a precision is approached.</summary>
    private const int Batch = 1000;

    /// <summary>The same where runs are followed turn by turn, so that not many are left to be followed when the work is cancelled.</summary>
    private const int Few = 10;

    /// <summary>Simulates an order and writes a result folder.</summary>
    /// <param name="order">What to play and keep.</param>
    /// <param name="folder">Where to write; null to write nothing.</param>
    /// <param name="force">True to write over a result folder that is there.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="threads">Threads for following runs turn by turn; 0 for one a core.</param>
    /// <param name="progress">Receives progress.</param>
    /// <param name="cancel">When cancelled, what is finished is kept and the summary says so.</param>
    /// <exception cref="ResultException">The folder may not be written, or another run is writing to it.</exception>
    /// <exception cref="ResultsLostException">All was simulated, but the folder could not be written; the exception has the summary.</exception>
    /// <exception cref="ScenarioException">A change cannot be read.</exception>
    public static async Task<RunSummary> Run(
        RunOrder order,
        string? folder,
        bool force = false,
        IEnsembleRunner? runner = null,
        int threads = 0,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(order);
        runner ??= new LocalRunner(threads);
        var changes = order.Changes();
        order = order.StartingFrom(changes.Aggregate(order.Source.Scenario, PeriodChange.StartOf));
        var columns = ResultColumns.Of(order, changes);
        if (folder is null)
            return await Play(order, changes, columns, [], null, runner, threads, progress, cancel).ConfigureAwait(false);
        ResultFolder result;
        try
        {
            result = ResultFolder.Begin(folder, force);
        }
        catch (Exception e) when (WholeFile.IsFailure(e))
        {
            var answer = await Play(order, changes, columns, [], null, runner, threads, progress, cancel).ConfigureAwait(false);
            throw new ResultsLostException(answer, folder, e);
        }
        await using (result.ConfigureAwait(false))
        {
            RunSummary summary;
            var tables = new ResultTableWriter(result.Staging);
            await using (tables.ConfigureAwait(false))
                summary = await Play(order, changes, columns, [], tables, runner, threads, progress, cancel).ConfigureAwait(false);
            try
            {
                if (tables.Failure is { } failure)
                    throw new ResultsLostException(summary, folder, failure);
                if (summary is { IsComplete: false, Runs: 0 })
                    return summary;
                result.Keep(order, columns, summary);
                return summary with { Folder = Path.TrimEndingDirectorySeparator(folder) + result.Commit(summary.IsComplete) };
            }
            catch (Exception e) when (WholeFile.IsFailure(e) && e is not ResultsLostException)
            {
                throw new ResultsLostException(summary, folder, e);
            }
        }
    }

    /// <summary>Simulates the runs of an order, or those given for each point, and hands the rows on.</summary>
    internal static async Task<RunSummary> Play(
        RunOrder order,
        ImmutableArray<Amendment?> changes,
        ResultColumns columns,
        ImmutableArray<ImmutableArray<int>> only,
        IResultRowSink? tables,
        IEnsembleRunner runner,
        int threads,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        var rows = tables is null ? null : new EnsembleRowWriter(order, columns, tables, threads);
        var fingerprint = new FingerprintBuilder();
        var worlds = ImmutableArray.CreateBuilder<WorldSummary>();
        var (complete, precise) = (true, true);
        EnsemblePlan[] plans =
        [
            .. changes.Select((c, p) => new EnsemblePlan(order.Source.Scenario, c, order.Seed, only.IsEmpty ? order.Numbers() : only[p])),
        ];
        var followed = rows is null ? 0 : Math.Max(order.TurnsOf, order.ActsOf);
        var (done, total) = (0L, plans.Sum(p => (long)p.Numbers.Length));
        // All points go to the runner together, unless each may end before its last run.
        foreach (var points in Enumerable.Range(0, plans.Length).Chunk(order.Until is null ? int.MaxValue : 1).TakeWhile(_ => complete))
        {
            var batches = points.SelectMany(p => Batches(plans[p], followed).Select(b => (Point: p, Plan: b))).ToArray();
            var part = progress is null ? null : new PointProgress(progress, done, total, [.. batches.Select(b => b.Point)], plans.Length);
            await using var played = runner.RunAll([.. batches.Select(b => b.Plan)], part, cancel).GetAsyncEnumerator(cancel);
            foreach (var point in points.TakeWhile(_ => complete))
                await Take(point, played).ConfigureAwait(false);
        }
        if (rows is not null)
            await rows.Finish().ConfigureAwait(false);
        return new(worlds.ToImmutable(), fingerprint.Value, complete, precise);

        async Task Take(int point, IAsyncEnumerator<Ensemble> played)
        {
            var (plan, tally) = (plans[point], new WorldSummaryBuilder(order.Source.Scenario));
            for (var taken = 0; taken < plan.Numbers.Length && complete; )
            {
                if (!await played.MoveNextAsync().ConfigureAwait(false))
                {
                    complete = false;
                    break;
                }
                var ensemble = played.Current;
                (taken, done, complete) = (taken + ensemble.Runs, done + ensemble.Runs, ensemble.IsComplete);
                tally.Add(ensemble);
                foreach (var print in ensemble.Fingerprints)
                {
                    fingerprint.Add(print.High);
                    fingerprint.Add(print.Low);
                }
                if (rows is not null)
                    await rows.Write(ensemble, point).ConfigureAwait(false);
                if (order.Until is { } width && taken % Batch == 0 && tally.HalfWidth <= width)
                    break;
            }
            precise &= order.Until is not { } asked || tally.HalfWidth <= asked;
            worlds.Add(tally.Summary(plan.WorldName) with { Version = plan.VersionName });
        }
    }

    private static IEnumerable<EnsemblePlan> Batches(EnsemblePlan plan, int followed)
    {
        for (var from = 0; from < plan.Numbers.Length; )
        {
            var size = Math.Min(Math.Min(plan.Numbers[from] < followed ? Few : Batch, Batch - (from % Batch)), plan.Numbers.Length - from);
            yield return plan with
            {
                Numbers = plan.Numbers.Slice(from, size),
            };
            from += size;
        }
    }

    /// <summary>A runner counts batches; the user is told of the points of the design.</summary>
    private sealed class PointProgress(IProgress<EnsembleProgress> whole, long before, long total, int[] pointOfBatch, int points)
        : IProgress<EnsembleProgress>
    {
        public void Report(EnsembleProgress value) =>
            whole.Report(new(before + value.Done, total, value.World, pointOfBatch[value.Number - 1] + 1, points));
    }
}

/// <summary>Turns ensembles into rows of result tables; runs that are to be followed are simulated again with everything written down.</summary>
internal sealed class EnsembleRowWriter
{
    private readonly RunOrder _order;
    private readonly ResultColumns _columns;
    private readonly int _threads;
    private readonly ImmutableArray<ResultRowBuffer> _feeds;
    private readonly ResultRowBuffer _runs;
    private readonly ResultRowBuffer _people;
    private readonly ResultRowBuffer? _turns;
    private readonly ResultRowBuffer? _acts;

    public EnsembleRowWriter(RunOrder order, ResultColumns columns, IResultRowSink tables, int threads)
    {
        (_order, _columns, _threads) = (order, columns, threads);
        _runs = Feed(ResultColumns.Runs)!;
        _people = Feed(ResultColumns.People)!;
        _turns = Feed(ResultColumns.Turns);
        _acts = Feed(ResultColumns.Acts);
        _feeds = [.. new[] { _runs, _people, _turns, _acts }.OfType<ResultRowBuffer>()];

        ResultRowBuffer? Feed(string table) => columns.Tables.TryGetValue(table, out var c) ? new ResultRowBuffer(table, c, tables) : null;
    }

    private Scenario Scenario => _order.Source.Scenario;

    public async Task Write(Ensemble ensemble, int point)
    {
        var dates = Enumerable
            .Range(0, Scenario.Calendar.Turns + 1)
            .Select(t => (double)Scenario.Calendar.FirstDayOf(new Turn(t)).DayNumber)
            .ToArray();
        for (var row = 0; row < ensemble.Runs; row++)
        {
            var number = ensemble.Numbers[row];
            await _runs.MakeRoom().ConfigureAwait(false);
            var at = Key(_runs.Rows, point, number);
            _runs.Rows.Set(_columns.Keys, at, ensemble.Fingerprints[row].ToString());
            for (var c = 0; c < _columns.Ensemble.Length; c++)
                _runs.Rows.Set(_columns.Keys + 1 + c, at, Value(ensemble.Columns[c]));
            foreach (var person in Scenario.Cast.Contenders.Select(p => Scenario[p]))
            {
                await _people.MakeRoom().ConfigureAwait(false);
                at = Key(_people.Rows, point, number);
                _people.Rows.Set(_columns.Keys, at, person.Name);
                var next = _columns.Keys + 1;
                foreach (var column in ColumnsOf(person))
                    _people.Rows.Set(next++, at, Dated(ensemble[column.Name][row], column.IsDate));
            }

            double Value(Column c) => Dated(ensemble[c.Name][row], c.Type == ColumnType.Date);
        }
        if (_turns is not null || _acts is not null)
            await Follow(ensemble, point).ConfigureAwait(false);

        double Dated(double value, bool isDate) => isDate && !double.IsNaN(value) ? dates[(int)value] : value;
    }

    public async Task Finish()
    {
        foreach (var feed in _feeds)
            await feed.Finish().ConfigureAwait(false);
    }

    private IEnumerable<(string Name, bool IsDate)> ColumnsOf(Person person) =>
        Scenario
            .Outcomes.SelectMany(o =>
                new[] { (ColumnName.Of(o, person), false), (ColumnName.FirstOf(o, person), true), (ColumnName.SettledOf(o, person), true) }
            )
            .Concat(Scenario.Measures.Select(m => (ColumnName.Of(m, person), false)));

    private async Task Follow(Ensemble ensemble, int point)
    {
        var followed = ensemble.Numbers.TakeWhile(n => n < Math.Max(_order.TurnsOf, _order.ActsOf)).ToArray();
        var row = 0;
        foreach (var trace in Histories.Tell(ensemble.Plan.World, ensemble.Plan.Seed, followed, _threads))
        {
            if (trace.Fingerprint != ensemble.Fingerprints[row++])
                throw new InvalidOperationException($"Run {trace.Number} told again is not the run that was played.");
            if (_turns is not null && trace.Number < _order.TurnsOf)
                await Turns(trace, point).ConfigureAwait(false);
            if (_acts is not null && trace.Number < _order.ActsOf)
                await Acts(trace, point).ConfigureAwait(false);
        }
    }

    private async Task Turns(Trace trace, int point)
    {
        var (rows, k) = (_turns!.Rows, _columns.Keys);
        foreach (var value in trace.Values)
        {
            await _turns.MakeRoom().ConfigureAwait(false);
            var at = Key(rows, point, trace.Number);
            rows.Set(k, at, trace.Scenario.Calendar.FirstDayOf(value.Turn));
            rows.Set(k + 1, at, value.Name);
            rows.Set(k + 2, at, trace.Scenario[value.Subject].Name);
            rows.Set(k + 3, at, value.Value);
        }
    }

    private async Task Acts(Trace trace, int point)
    {
        var (rows, k) = (_acts!.Rows, _columns.Keys);
        foreach (var line in Chronicle.Of(trace, everything: true).Entries)
        {
            await _acts.MakeRoom().ConfigureAwait(false);
            var at = Key(rows, point, trace.Number);
            var act = line.Act!.Value;
            var voted = act.Kind == TraceKind.Voted;
            rows.Set(k, at, line.Day);
            rows.Set(k + 1, at, line.Kind);
            rows.Set(k + 2, at, line.Person);
            rows.Set(k + 3, at, line.By);
            rows.Set(k + 4, at, line.Organ);
            rows.Set(k + 5, at, line.Clause);
            rows.Set(k + 6, at, voted ? act.Yes : double.NaN);
            rows.Set(k + 7, at, voted ? act.No : double.NaN);
            rows.Set(k + 8, at, voted ? act.Needed : double.NaN);
            rows.Set(k + 9, at, voted ? act.Forecast : double.NaN);
            rows.Set(k + 10, at, line.Text);
        }
    }

    private int Key(ResultRowBatch rows, int point, int number)
    {
        var row = rows.Add();
        if (_columns.Keys > 1)
            rows.Set(0, row, point + 1);
        rows.Set(_columns.Keys - 1, row, number);
        return row;
    }
}
