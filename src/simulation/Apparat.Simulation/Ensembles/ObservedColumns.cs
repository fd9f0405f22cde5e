namespace Apparat.Simulation;

/// <summary>Notes the course of a run and reads the observations from it.</summary>
internal sealed class ObservedColumns(Scenario scenario, Observe observed)
{
    private readonly OrganId[] _bodies = [.. observed.Observations.SelectMany(o => o.Bodies).Distinct()];
    private readonly List<TraceEntry> _votes = [];
    private readonly List<(LiveObservation Live, int Due)> _waiting = [];
    private Course _course = new(scenario);

    public int LastTurn { get; } = scenario.Calendar.At(observed.StopAfter ?? scenario.Calendar.Until).Index;

    public static IEnumerable<Column> Of(Scenario scenario) =>
        (scenario.Observed?.Observations ?? []).Select(
            (o, i) =>
                new Column(
                    Observe.Column(i),
                    ColumnType.Real,
                    "",
                    0,
                    o.Kind == ObservedAs.Number ? double.PositiveInfinity : 1,
                    o.Say(scenario),
                    "scenario"
                )
        );

    public void Begin(SimulationState state)
    {
        _course = new(scenario);
        _votes.Clear();
        state.Journal.Votes = _votes;
        _waiting.Clear();
        foreach (var observation in observed.Observations)
        {
            if (observation is LiveObservation live)
                _waiting.Add((live, _course.StepOf(live.Day)));
            else if (observation is Unchanged { Of: LiveObservation atStart })
                _course.Seen[observation] = atStart.Look(state.Scene, isDue: true)!.Value;
        }
        NoteSeats(state, Course.Start);
    }

    public void NoteSeats(SimulationState state, int step)
    {
        foreach (var body in _bodies)
            _course.Note(body, step, state.Scene.Holders(body));
        for (var i = _waiting.Count - 1; i >= 0; i--)
        {
            if (_waiting[i].Live.Look(state.Scene, step >= _waiting[i].Due) is not { } value)
                continue;
            _course.Seen[_waiting[i].Live] = value;
            _waiting.RemoveAt(i);
        }
    }

    public void End(ReadOnlySpan<double[]> columns, int row)
    {
        foreach (var vote in _votes.Where(v => v.Move.Kind == MoveKind.Removal))
            _course.Note(new HostileVote(vote.Turn.Index, vote.Move, (double)vote.Yes / Math.Max(1, vote.Yes + vote.No), vote.Value > 0));
        for (var i = 0; i < observed.Observations.Length; i++)
            columns[i][row] = observed.Observations[i].Read(_course);
    }
}
