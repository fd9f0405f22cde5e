namespace Apparat;

/// <summary>Simulates a scenario with and without a change, using the same random draws for both.</summary>
public static class Counterfactual
{
    /// <summary>What is said of a scenario that asks nothing of its runs.</summary>
    public const string NoOutcomes =
        "This scenario has no outcomes, so there is nothing to count. Add outcomes: to it, such as \"rules(X): X sits in Board\".";

    /// <summary>What is asked of runs: <c>outcome(Person)</c>, <c>outcome(someone)</c> or <c>outcome(Group)</c>; null for the question's own main outcome.</summary>
    /// <exception cref="ArgumentException">The scenario has no outcomes, or not such a one or no such person; the message says which there are.</exception>
    public static Statement About(Scenario scenario, string? text)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        if (scenario.Outcomes.IsEmpty)
            throw new ArgumentException(NoOutcomes);
        var known =
            $"Use {string.Join(" or ", scenario.Outcomes.Select(o => $"{o.Name}(X) for \"{InText.Say(o, scenario, "X")}\""))}, where X is {string.Join(", ", scenario.Cast.Contenders.Select(c => scenario[c].Name))} or someone.";
        if (text is null)
        {
            if (scenario.Question is not { } q)
                throw new ArgumentException($"This scenario has no question, so say which outcome you mean with --on. {known}");
            return Statement.Of(scenario.Outcomes.First(o => o.Name == q.Headline), scenario[q.Holder], scenario);
        }
        var open = text.IndexOf('(');
        var (name, subject) = open > 0 && text.EndsWith(')') ? (text[..open].Trim(), text[(open + 1)..^1].Trim()) : (text, "");
        var outcome = scenario.Outcomes.FirstOrDefault(o => o.Name == name)
            ?? throw new ArgumentException($"There is no outcome \"{text}\". {known}");
        if (subject == "someone")
            return Statement.OfSomeone(outcome, scenario);
        if (scenario.Cast.Contenders.Select(c => scenario[c]).FirstOrDefault(p => p.Name == subject) is { } person)
            return Statement.Of(outcome, person, scenario);
        return scenario.Question?.Rivals.FirstOrDefault(g => g.Name == subject) is { } group
            ? Statement.OfEach(outcome, group.Name, group.People, scenario)
            : throw new ArgumentException($"There are outcomes only for contenders, and \"{subject}\" is not one. {known}");
    }

    /// <summary>Compares the scenario as it stands with what a change makes of it.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="both">A change made in both versions; null for none.</param>
    /// <param name="change">What is otherwise in the second version.</param>
    /// <param name="on">What is asked of the runs.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="runs">Runs in each version.</param>
    /// <param name="runner">Who plays.</param>
    /// <param name="progress">Receives progress.</param>
    /// <param name="cancel">When cancelled, what is finished in both versions is answered from, and the answer says so.</param>
    public static async Task<CounterfactualAnswer> Run(
        Scenario scenario,
        Amendment? both,
        Amendment change,
        Statement on,
        ulong seed,
        int runs,
        IEnsembleRunner runner,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        scenario = PeriodChange.StartOf(scenario, AmendmentListFlattener.Join([both, change]));
        var first = EnsemblePlan.Of(scenario, both, seed, runs) with { Watched = on.Watched };
        var second = first with { Change = both is null ? change : new Together([both, change]) };
        var set = new EnsembleSet();
        var study = new Compare(first, second);
        var comparison = await Explain.Answer(study, set, runner, progress, cancel).ConfigureAwait(false);
        var difference = Difference.Of(on, set.Rows(first), set.Rows(second));
        var passport = Passport.Of($"{first.VersionName}, or {second.VersionName}", on.Sentence, first, second, comparison.Measures);
        var isOnWinning = scenario.Question is not null && on.Text == About(scenario, null).Text;
        return new(
            difference,
            Estimand(scenario, difference),
            comparison with
            {
                Outcomes = [difference],
            },
            passport,
            study.Needs(set).Count == 0
        )
        {
            WhoWinsInstead = isOnWinning && comparison.Runs > 0 ? RunOutcomes.Of(second, set).WhoWinsInstead(scenario) : "",
            MissedRecord = isOnWinning && both is null ? RunOutcomes.Of(first, set).MissedRecord(scenario) : null,
        };
    }

    /// <summary>Attacks the same comparison: the assumptions on which it hangs most, each put at its worst in both versions.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="both">A change made in both versions; null for none.</param>
    /// <param name="change">What is otherwise in the second version.</param>
    /// <param name="on">What is asked of the runs.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="runs">Runs in each version of the comparison.</param>
    /// <param name="attackRuns">Runs in each version of an attack at first; up to four times as many while it leaves the answer in doubt.</param>
    /// <param name="runner">Who plays.</param>
    /// <param name="progress">Receives progress.</param>
    /// <param name="cancel">When cancelled, what is finished is reported.</param>
    internal static async Task<AttackTable> Attack(
        Scenario scenario,
        Amendment? both,
        Amendment change,
        Statement on,
        ulong seed,
        int runs,
        int attackRuns,
        IEnsembleRunner runner,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        scenario = PeriodChange.StartOf(scenario, AmendmentListFlattener.Join([both, change]));
        var first = EnsemblePlan.Of(scenario, both, seed, runs);
        var second = EnsemblePlan.Of(scenario, both is null ? change : new Together([both, change]), seed, runs);
        var study = new AttackStudy("the difference", on, first, second, attackRuns, 4 * attackRuns);
        return await Explain.Answer(study, new EnsembleSet(), runner, progress, cancel).ConfigureAwait(false);
    }

    private static string Estimand(Scenario scenario, Difference d) =>
        Invariant(
            $"How often {d.Sentence} on {scenario.Calendar.Until:yyyy-MM-dd} with {d.FirstVersion}, minus how often with {d.SecondVersion}. Both versions use the same random draws, so they differ only by the change and its consequences."
        );
}
