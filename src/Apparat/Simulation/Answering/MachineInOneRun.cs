namespace Apparat;

/// <summary>What opens a chronicle: the office holder's supporters year by year, and the leaders who fall.</summary>
internal sealed class MachineInOneRun(Trace trace, SupporterTable table)
{
    public SupporterTable Table => table;

    /// <summary>Plays the run again to count the supporters; null if the scenario lacks the bodies for that.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static async Task<MachineInOneRun?> Of(Trace trace, CancellationToken cancel)
    {
        if (SupporterColumns.Of(trace.Scenario) is null)
            return null;
        var plan = RunOutcomes.CountingSupporters(RunOutcomes.Plan(trace.Scenario, null, trace.Seed, trace.Number, 1));
        var runs = await SimulationResults.Simulate([plan], new(), new LocalRunner(1), null, cancel).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        return new(trace, SupporterTable.Of(trace.Scenario, ("this run", runs[plan.WorldName].Supporters))!);
    }

    public string ToText(int width) => $"{table.Caption}\n{table.ToText(width)}{Falls()}\n";

    private string Falls()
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
