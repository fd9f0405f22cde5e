namespace Apparat.Runs;

/// <summary>What opens a chronicle: the office holder's supporters year by year, and the leaders who fall. It watches the run that is told.</summary>
internal sealed class MachineInOneRun(Scenario world, SupporterColumns columns) : IRunObserver
{
    private readonly double[][] _shares = [.. columns.Columns.Select(_ => new double[1])];

    public SupporterTable Table => SupporterTable.Of(world, ("this run", SupporterShares.Pack(_shares, runs: 1)))!;

    /// <summary>Null if the scenario lacks the bodies in which supporters are counted.</summary>
    public static MachineInOneRun? Of(Scenario world) => SupporterColumns.Of(world) is { } columns ? new(world, columns) : null;

    public void Begin(SimulationState state) { }

    public void EndTurn(SimulationState state) => columns.Write(state.Scene, _shares, row: 0);

    public void End(SimulationState state) { }

    public string ToText(Trace trace, int width) => $"{Table.Caption}\n{Table.ToText(width)}{Falls(trace)}\n";

    private static string Falls(Trace trace)
    {
        var (scenario, prize) = (trace.Scenario, trace.Scenario.Question!.Prize);
        var leaders = scenario.Cast.Heads.Except(scenario.Cast.Founders).ToHashSet();
        var falls = trace
            .Entries.Where(e => e.Kind is TraceKind.Placed or TraceKind.Left && e.Organ == prize && leaders.Contains(e.Person))
            .GroupBy(e => e.Person, (_, changes) => changes.Last())
            .Where(last => last.Kind == TraceKind.Left)
            .OrderBy(last => last.Turn)
            .GroupBy(last => scenario.Calendar.FirstDayOf(last.Turn).Year, last => scenario[last.Person].Name)
            .Select(year => Invariant($"{Writing.List(year)} in {year.Key}"))
            .ToList();
        return falls.Count == 0 ? "" : $"Out of {scenario.Charter[prize].NameInText}: {string.Join("; ", falls)}.\n";
    }
}
