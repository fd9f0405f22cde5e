namespace Apparat;

/// <summary>Which run a chronicle tells, and from which start.</summary>
/// <param name="Plan">The version.</param>
/// <param name="Run">The run's number.</param>
/// <param name="Notes">What the reader must know about the two; empty without a recorded start.</param>
internal sealed record ChronicleStart(EnsemblePlan Plan, int Run, ImmutableArray<string> Notes)
{
    /// <summary>The version with the same start and without the change.</summary>
    public required EnsemblePlan Unchanged { get; init; }

    /// <summary>Why the run, unchanged, was picked as close to the record, and what it lacks; null if it was not picked.</summary>
    public RunPick? Pick { get; init; }

    /// <summary>Why the saved results, which name the picked run, are not used.</summary>
    public IReadOnlyList<string> Notices { get; init; } = [];

    /// <param name="name">The scenario's file.</param>
    /// <param name="scenario">The same as read.</param>
    /// <param name="change">What the user changes.</param>
    /// <param name="run">Null if the user names none.</param>
    /// <param name="cancel">Ends the check of the saved results.</param>
    public static async Task<ChronicleStart> Of(
        string name,
        Scenario scenario,
        Amendment? change,
        ulong seed,
        int? run,
        CancellationToken cancel
    )
    {
        if (scenario.RealSeats is not { } real)
            return new(EnsemblePlan.Of(scenario, change, seed, 0), run ?? 0, []) { Unchanged = EnsemblePlan.Of(scenario, null, seed, 0) };
        var keepsSeats = !PeriodChange.RealSeatsUndo(scenario, change);
        var plan = keepsSeats
            ? EnsemblePlan.Of(scenario, AmendmentListFlattener.Join([real, change]), seed, 0)
            : EnsemblePlan.Of(scenario.WithoutRealSeats(), change, seed, 0);
        var unchanged = plan with { Change = keepsSeats ? real : null };
        var notices = new List<string>();
        var closest = run is null && keepsSeats ? await Closest(name, unchanged, notices.Add, cancel).ConfigureAwait(false) : null;
        string[] notes =
        [
            closest is not null && change is null ? RunPick.Caution : "",
            keepsSeats ? $"It has the recorded start: the real seats and alliances of {DateText.MonthOf(real.Until)}."
            : plan.World.ReplayUntil is null
                ? $"The real seats of {DateText.MonthOf(real.Until)} would undo this change, so all is simulated from the first day."
            : "It has the alliances of the recorded start.",
            SideEffects.Of(scenario, change),
            closest is not { } picked ? ""
            : change is not null ? "It has the random draws of the run that was picked as close to the real history."
            : $"This run was picked {picked.Pick.Why} {picked.Wins}",
        ];
        return new(plan, run ?? closest?.Run ?? 0, [.. notes.Where(note => note.Length > 0)])
        {
            Unchanged = unchanged,
            Pick = closest?.Pick,
            Notices = notices,
        };
    }

    private static async Task<(int Run, RunPick Pick, string Wins)?> Closest(
        string name,
        EnsemblePlan plan,
        Action<string> tell,
        CancellationToken cancel
    )
    {
        var (scenario, question) = (plan.Scenario, plan.Scenario.Question!);
        if (
            PrecomputedResults.Read(name, tell) is not { ClosestRun: >= 0 and var run } saved
            || saved.Seed != plan.Seed
            || !await saved.Holds(scenario, null, [plan], cancel).ConfigureAwait(false)
        )
            return null;
        var wins = saved.Versions[plan.WorldName].WinsOfEach(scenario).Find(one => one.Contender == question.Holder).Wins;
        return (
            run,
            saved.Pick!,
            $"{scenario[question.Holder].Name} wins {CardResultsWording.Percent(wins.Share)} of runs; --run 1 tells another."
        );
    }
}
