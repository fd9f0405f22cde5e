namespace Apparat.Runs;

/// <summary>How the office holder's support spreads in the model: with the powers of the office, without them from a later day, and never.</summary>
internal sealed class MachineWording(SimulationResults results, SupporterTable table)
{
    private readonly AnswerVariants _trials = results.Trials;

    public SupporterTable Table => table;

    public Html Figure =>
        new SupporterCharts(table).Figure(
            $"{table.Holder}'s supporters (% of each body)",
            $"Lines are medians of {Writing.Count(results.Wins(_trials.Period.With).OutOf, "run")}, and bands hold the middle half. {HeadStart}{SimulationWording.AssumedSupport(_trials.Scenario, "The simulation")}".TrimEnd()
        );

    private string HeadStart =>
        _trials.Scenario.Question!.Branch is { } day
        && table.Bodies[0].Lines[0].Shares.Where((_, at) => table.Days[at] < day).LastOrDefault() is { } bosses
            ? Invariant(
                $"Leaders are the real ones until {day.Year}. The simulation estimates that {bosses.Median}% of {table.Bodies[0].Label.ToLowerInvariant()} then backed {table.Holder}.  "
            )
            : "";

    /// <summary>Null unless the supporters were counted.</summary>
    public static MachineWording? Of(SimulationResults results)
    {
        var trials = results.Trials;
        List<(string, IEnumerable<string>?)> versions =
        [
            ("with the office's powers", Runs(trials.Period.With)),
            ("if it never had any", Runs(trials.Main.Without)),
        ];
        if (trials.Scenario.Question!.Branch is { } day)
            versions.Insert(1, (Invariant($"if it lost them in {day.Year}"), Runs(trials.Period.Without)));
        return SupporterTable.Of(trials.Scenario, [.. versions]) is { } table ? new(results, table) : null;

        string[]? Runs(EnsemblePlan plan) => results.EndingsOf(plan).Supporters;
    }
}
