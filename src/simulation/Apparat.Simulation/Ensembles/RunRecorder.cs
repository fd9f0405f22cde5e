namespace Apparat.Simulation;

/// <summary>
/// Writes the row of a run and adds to the series. Series are summed as whole numbers, so that any slicing gives identical results.
/// </summary>
internal sealed class RunRecorder : IRunObserver
{
    private const int EveryTurns = 3;
    private const double Grain = 1 << 20;
    private readonly CompiledScenario _c;
    private readonly bool _draws;
    private readonly LeaderDrawColumns _leaders;
    private readonly ObservedColumns? _observed;
    private readonly SupporterColumns? _supporters;
    private readonly double[][] _values;
    private readonly Fingerprint[] _fingerprints;
    private readonly Outcome[] _outcomes;
    private readonly bool _asksExposure;
    private readonly Measure[] _measures;

    // The places of the measures that are followed turn by turn; the others are looked at on the last day alone.
    private readonly int[] _followed;
    private readonly PersonId[] _contenders;
    private readonly int[] _first;
    private readonly int[] _settled;
    private readonly double[] _last;

    public RunRecorder(CompiledScenario compiled, Watched watched, double[][] values, Fingerprint[] fingerprints)
    {
        _c = compiled;
        _draws = watched.Draws;
        _leaders = new(compiled);
        _observed = compiled.Scenario.Observed is { } observed ? new(compiled.Scenario, observed) : null;
        _supporters = SupportersOf(compiled.Scenario, watched);
        _values = values;
        _fingerprints = fingerprints;
        _outcomes = OutcomesOf(compiled.Scenario, watched);
        _asksExposure = _outcomes.Any(o => o.Condition.AsksExposure);
        _measures = [.. compiled.Scenario.Measures];
        _followed = [.. Enumerable.Range(0, _measures.Length).Where(m => watched.Has(_measures[m].Name))];
        _contenders = [.. compiled.Scenario.Cast.Contenders];
        _first = new int[_outcomes.Length * _contenders.Length];
        _settled = new int[_first.Length];
        _last = new double[_measures.Length * _contenders.Length];
        var series = (_outcomes.Length + _followed.Length) * _contenders.Length * compiled.Turns;
        Sum = new long[series];
        SumOfSquares = new long[series];
    }

    public int Row { get; set; }
    public int LastTurn => _observed?.LastTurn ?? int.MaxValue;

    /// <summary>Series after series, turn by turn. A measure has entries only for the turns in which it is looked at.</summary>
    public long[] Sum { get; }
    public long[] SumOfSquares { get; }

    private static Outcome[] OutcomesOf(Scenario s, Watched watched) => [.. s.Outcomes.Where(o => watched.Has(o.Name))];

    private static Measure[] MeasuresOf(Scenario s, Watched watched) => [.. s.Measures.Where(m => watched.Has(m.Name))];

    private static SupporterColumns? SupportersOf(Scenario s, Watched watched) => watched.Supporters ? SupporterColumns.Of(s) : null;

    /// <summary>The columns of a table of runs: a column has one name whatever else is watched.</summary>
    public static ImmutableArray<Column> Columns(CompiledScenario c, Watched watched)
    {
        var s = c.Scenario;
        var unit = s.Calendar.Step.Unit;
        var taken = new HashSet<string>();
        var columns = ImmutableArray.CreateBuilder<Column>();
        foreach (var column in SupportersOf(s, watched)?.Columns ?? [])
            Add(true, column);
        foreach (var outcome in s.Outcomes)
        {
            foreach (var who in s.Cast.Contenders.Select(id => s[id]))
            {
                var (text, kept) = ($"{outcome.Name}({who.Name})", watched.Has(outcome.Name));
                Add(
                    kept,
                    new(ColumnName.Of(outcome, who), ColumnType.Boolean, "", 0, 1, $"whether {text} holds on the last day", "scenario")
                );
                Add(kept, Dated(ColumnName.FirstOf(outcome, who), $"first {unit} in which {text} held", "scenario"));
                Add(kept, Dated(ColumnName.SettledOf(outcome, who), $"{unit} from which {text} held to the end", "scenario"));
            }
        }
        foreach (var measure in s.Measures)
        {
            foreach (var who in s.Cast.Contenders.Select(id => s[id]))
            {
                var (low, high) = measure.Range;
                Add(true, new(ColumnName.Of(measure, who), ColumnType.Real, measure.Unit, low, high, measure.Meaning, measure.Source));
            }
        }
        foreach (var (i, deed) in s.Deeds.Select(d => d.InWords(s)).Index())
        {
            Add(true, new(DeedResult.OccasionsColumn(i), ColumnType.Integer, "", 0, int.MaxValue, $"how often {deed} applied", "engine"));
            Add(
                true,
                new(DeedResult.ObstacleColumn(i), ColumnType.Integer, "", 0, (int)Obstacle.NoVacancy, $"what hindered {deed}", "engine")
            );
        }
        foreach (var column in ObservedColumns.Of(s))
            Add(true, column);
        foreach (var p in c.Provisions)
            Add(watched.Draws, Dated(ColumnName.FirstUse(p.Name), $"{unit} in which {p.Name} first counted", "engine"));
        foreach (var (parameter, prior) in c.Parameters.Slots)
            Add(
                watched.Draws,
                new(ColumnName.Of(parameter), ColumnType.Real, parameter.Unit, prior.Low, prior.High, parameter.Meaning, parameter.Source)
            );
        foreach (var column in new LeaderDrawColumns(c).Columns())
            Add(watched.Draws, column);
        return columns.ToImmutable();

        Column Dated(string name, string meaning, string source) => new(name, ColumnType.Date, unit, 0, c.Turns, meaning, source);

        // Names that differ in punctuation alone, such as clauses 3.1 and 3-1, would be one column: the later ones are numbered.
        void Add(bool kept, Column column)
        {
            var name = column.Name;
            for (var n = 2; !taken.Add(name); n++)
                name = $"{column.Name}_{n}";
            if (kept)
                columns.Add(column with { Name = name });
        }
    }

    /// <summary>Whether measures are looked at this turn: every third, and the last.</summary>
    public static bool Looks(SimulationState state) => LastLook(state.Clock.Turn, state.Compiled.Turns) == state.Clock.Turn;

    private static int LastLook(int turn, int turns) => turn == turns - 1 ? turn : turn - (turn % EveryTurns);

    public void Begin(SimulationState state)
    {
        Array.Fill(_first, -1);
        Array.Fill(_settled, -1);
        Array.Clear(_last);
        _observed?.Begin(state);
        if (_draws)
            _leaders.Write(state, _values.AsSpan(^_leaders.Count), Row);
    }

    public void EndTurn(SimulationState state)
    {
        var turn = state.Clock.Turn;
        _observed?.NoteSeats(state, turn);
        _supporters?.Write(state.Scene, _values, Row);
        var looks = Looks(state);
        // Looked at on the same days whatever else is watched.
        if (looks && _asksExposure)
            _ = state.Scene.Exposure(_contenders[0]);
        for (var o = 0; o < _outcomes.Length; o++)
        {
            for (var k = 0; k < _contenders.Length; k++)
            {
                var i = (o * _contenders.Length) + k;
                var holds = _outcomes[o].Condition.Holds(state.Scene, _contenders[k]);
                if (!holds)
                    _settled[i] = -1;
                else
                {
                    if (_first[i] < 0)
                        _first[i] = turn;
                    if (_settled[i] < 0)
                        _settled[i] = turn;
                }
                if (holds)
                    Keep(i, turn, (long)Grain, (long)Grain);
            }
        }
        for (var f = 0; looks && f < _followed.Length; f++)
        {
            var values = Measure(state, _followed[f]);
            for (var k = 0; k < values.Length; k++)
                Keep(_first.Length + (f * values.Length) + k, turn, InGrains(values[k]), InGrains(values[k] * values[k]));
        }
        if (turn != _c.Turns - 1)
            return;
        for (var m = 0; m < _measures.Length; m++)
        {
            if (Array.IndexOf(_followed, m) < 0)
                Measure(state, m);
        }
    }

    private Span<double> Measure(SimulationState state, int measure)
    {
        var values = _last.AsSpan(measure * _contenders.Length, _contenders.Length);
        _measures[measure].Values(state.Scene, _contenders, values);
        return values;
    }

    private static long InGrains(double value) => (long)Math.Round(value * Grain);

    public void End(SimulationState state)
    {
        var c = _supporters?.Count ?? 0;
        for (var i = 0; i < _first.Length; i++)
        {
            _values[c++][Row] = _settled[i] >= 0 ? 1 : 0;
            _values[c++][Row] = _first[i] < 0 ? double.NaN : _first[i];
            _values[c++][Row] = _settled[i] < 0 ? double.NaN : _settled[i];
        }
        foreach (var value in _last)
            _values[c++][Row] = value;
        foreach (var deed in state.Deeds.All)
        {
            _values[c++][Row] = deed.Occasions;
            _values[c++][Row] = (int)deed.Obstacle;
        }
        _observed?.End(_values.AsSpan(c), Row);
        c += _c.Scenario.Observed?.Observations.Length ?? 0;
        _fingerprints[Row] = state.Fingerprint;
        if (!_draws)
            return;
        foreach (var use in state.Compliance.FirstUse)
            _values[c++][Row] = use == int.MaxValue ? double.NaN : use;
        foreach (var value in state.Draws.Values)
            _values[c++][Row] = value;
    }

    /// <summary>The series of several recorders of one ensemble, added up.</summary>
    public static ImmutableArray<Series> Series(CompiledScenario c, Watched watched, IReadOnlyList<RunRecorder> recorders)
    {
        var s = c.Scenario;
        var names = OutcomesOf(s, watched).Select(o => o.Name).Concat(MeasuresOf(s, watched).Select(m => m.Name)).ToArray();
        var series = ImmutableArray.CreateBuilder<Series>();
        for (var n = 0; n < names.Length; n++)
        {
            for (var k = 0; k < s.Cast.Contenders.Length; k++)
            {
                var number = (n * s.Cast.Contenders.Length) + k;
                series.Add(new Series(names[n], s.Cast.Contenders[k], Total(number, r => r.Sum), Total(number, r => r.SumOfSquares)));
            }
        }
        return series.ToImmutable();

        ImmutableArray<double> Total(int number, Func<RunRecorder, long[]> of) =>
            [.. Enumerable.Range(0, c.Turns).Select(turn => recorders.Sum(r => of(r)[r.PlaceOf(number, turn)]) / Grain)];
    }

    // A measure stays as it was last seen until it is looked at again, or the run stops.
    private int PlaceOf(int series, int turn)
    {
        var isMeasure = series >= _first.Length;
        return (series * _c.Turns) + (isMeasure && turn <= LastTurn ? LastLook(turn, _c.Turns) : turn);
    }

    private void Keep(int series, int turn, long value, long square)
    {
        var i = (series * _c.Turns) + turn;
        Sum[i] += value;
        SumOfSquares[i] += square;
    }
}
