using System.Globalization;

namespace Apparat;

/// <summary>Answers one <see cref="WhatIfRequest"/>. It reads the choice, and simulates the versions that were not saved.</summary>
internal sealed class WhatIfPlayer(WhatIfRequest request, Simulator simulator, CancellationToken cancel)
{
    // A small study gives each what-if about half of its runs.
    private const int FewestSaved = 2 * WhatIfRequest.UsualRuns;

    private readonly List<string> _notices = [];

    /// <summary>Says who wins after the chosen change.</summary>
    /// <exception cref="RefusedCallException">The scenario has no question, or the menu no such number.</exception>
    public async Task<WhatIfResult> Run()
    {
        var scenario = ScenarioFile.Load(StudyInput.NoEdition(request.Name));
        if (scenario.Question is null)
            throw new RefusedCallException(
                "This scenario has no question, so nobody can win. Use apparat compare, and name an outcome with --on."
            );
        var result = new WhatIfResult(scenario, WhatIf.Menu(scenario));
        if (request.Choice.Length == 0)
            return result;
        var question = Chosen(request.Choice, result.Menu);
        var reading = WhatIf.Read(scenario, question);
        return reading.Change is null
            ? result with
            {
                Refusal = reading,
            }
            : result with
            {
                Played = await Play(scenario, question, PeriodChange.Of(scenario, question, reading)),
                Notices = _notices,
            };
    }

    private static string Chosen(string typed, ImmutableArray<OfferedWhatIf> menu) =>
        !int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? typed
            : menu.ElementAtOrDefault(number - 1)?.Question
                ?? throw new RefusedCallException(
                    $"The menu has no number {number}. Choose 1 to {menu.Length}, or leave the number out to see them."
                );

    /// <summary>For a door that has read the change itself.</summary>
    public async Task<PlayedWhatIf> Play(Scenario scenario, string question, PeriodChange played)
    {
        var runs = request.Runs ?? WhatIfRequest.UsualRuns;
        var (before, after) = (Plan(played.Baseline), Plan(played.Change));
        var saved = (request.Runs is null ? await Saved(before, after) : null) ?? SavedOutcomes.Of([]);
        // Each changed run needs an unchanged one to be paired with.
        if (saved.TryGetValue(before.WorldName, out var baseline))
            runs = Math.Min(baseline.Fates.Length, saved.GetValueOrDefault(after.WorldName)?.Fates.Length ?? runs);
        var later = PeriodChange.FromTheLaterDay(scenario, played) is { } second ? Plan(second.Change) : null;
        var job = JobComparison.Of(scenario, played.Baseline, played.Change);
        EnsemblePlan?[] wanted = [Plan(played.Baseline), Plan(played.Change), later, job is null ? null : Plan(job.Change)];
        var missing = wanted.OfType<EnsemblePlan>().Where(plan => request.IsFresh || !saved.ContainsKey(plan.WorldName)).ToArray();
        var simulated = missing is []
            ? []
            : await SimulationResults.Simulate(missing, new(), simulator.Runner(), simulator.Progress, cancel);
        cancel.ThrowIfCancellationRequested();
        var wording = new ChangeEffectWording(scenario, Outcomes(before), Outcomes(after), played.Baseline)
        {
            Later = later is null ? null : Outcomes(later),
            BesideTheJob = job?.Beside(scenario, Outcomes(Plan(job.Change))),
        };
        return new(question, played, Outcomes(after), wording, IsShipped: missing.Length == 0);

        EnsemblePlan Plan(Amendment? change) =>
            RunOutcomes.CountingSupporters(RunOutcomes.Plan(played.StartIn(scenario), change, request.Seed, 0, runs));

        RunOutcomes Outcomes(EnsemblePlan plan) => simulated.GetValueOrDefault(plan.WorldName) ?? saved[plan.WorldName];
    }

    // Results from a fit that passed have other inputs than new runs, so the two cannot be paired.
    private async Task<IReadOnlyDictionary<string, RunOutcomes>?> Saved(EnsemblePlan before, EnsemblePlan after)
    {
        var name = request.Name;
        if (PrecomputedResults.Read(name, _notices.Add) is not { Runs: >= FewestSaved } known || known.Seed != before.Seed)
            return null;
        var fit = known.FitOf(before.Scenario, FitFile.Unchecked(name)) ?? FitFile.Find(name, before.Scenario).Fit;
        EnsemblePlan[] probed = known.Versions.ContainsKey(after.WorldName) ? [before, after] : [before];
        return fit is not { Passed: true } && await known.Holds(before.Scenario, fit, probed, cancel) ? known.Versions : null;
    }
}
