namespace Apparat.Runs;

/// <summary>How the first runs of one version of a scenario ended. They are kept run by run, so that any two versions can be paired.</summary>
/// <param name="Fates">A word for each run, with a letter for each contender: W wins, S still has a seat, O is out.</param>
/// <param name="Support">For each run, the scenario's first measure of the office holder, in thousandths; 0 without one.</param>
/// <param name="Deeds">How often each deed of the version could be carried out.</param>
/// <param name="Supporters">The <see cref="SupporterShares"/> of each run, or only their medians; null if they were not counted.</param>
internal sealed record RunOutcomes(string[] Fates, int[] Support, DeedCount[] Deeds, string[]? Supporters = null)
{
    public const char Wins = 'W';
    public const char Seated = 'S';
    public const char Out = 'O';

    // The interval of a difference is a normal approximation, which is too narrow with fewer runs.
    public const int FewestToJudge = 20;

    private const double Seldom = 0.1;

    public static RunOutcomes None { get; } = new([], [], []);

    public static EnsemblePlan Plan(Scenario scenario, Amendment? change, ulong seed, int from, int runs) =>
        new(scenario, change, seed, [.. Enumerable.Range(from, runs)])
        {
            Watched = Watched.Only(scenario.Question!.Headline, scenario.Question.Fall),
        };

    /// <summary>The same plan, which also counts the holder's supporters if the scenario has the bodies for that.</summary>
    public static EnsemblePlan CountingSupporters(EnsemblePlan plan) =>
        SupporterColumns.Of(plan.Scenario) is null ? plan : plan with { Watched = plan.Watched.WithSupporters };

    public static RunOutcomes Of(EnsemblePlan plan, EnsembleSet set)
    {
        var (scenario, question, runs) = (plan.Scenario, plan.Scenario.Question!, set.Rows(plan));
        var (wins, isOut) = (Columns(question.Headline), Columns(question.Fall));
        var support = scenario.Measures.IsEmpty
            ? new double[runs.Count]
            : runs[ColumnName.Of(scenario.Measures[0], scenario[question.Holder])];
        return new(
            [.. Enumerable.Range(0, runs.Count).Select(run => string.Concat(wins.Zip(isOut, (w, o) => Fate(w[run], o[run]))))],
            [.. support.Select(share => (int)Math.Round(1000 * share))],
            [.. runs.Deeds],
            plan.Watched.Supporters && runs.Count > 0 ? SupporterShares.Pack(SupporterColumns.Of(scenario)!, runs) : null
        );

        double[][] Columns(string? name) =>
            [
                .. scenario.Cast.Contenders.Select(c =>
                    scenario.Outcomes.FirstOrDefault(o => o.Name == name && plan.Watched.Has(o.Name)) is { } outcome
                        ? runs[ColumnName.Of(outcome, scenario[c])]
                        : new double[runs.Count]
                ),
            ];
    }

    /// <summary>Whether there are <see cref="EnoughRuns"/> for each fate of each contender, and for the runs that nobody wins.</summary>
    public bool AreEnough()
    {
        if (Fates is not [var first, ..])
            return false;
        var ofContenders =
            from contender in Enumerable.Range(0, first.Length)
            from fate in new[] { Wins, Seated, Out }
            select Frequency.Of(Fates, fates => fates[contender] == fate);
        var undecided = Frequency.Of(Fates, fates => !fates.Contains(Wins, StringComparison.Ordinal));
        return ofContenders.Append(undecided).All(frequency => EnoughRuns.For(frequency.Share));
    }

    /// <summary>The most frequent winner comes first.</summary>
    public List<(PersonId Contender, Frequency Wins)> WinsOfEach(Scenario scenario) => Ranked(scenario, (fates, at) => fates[at] == Wins);

    public OutcomeBar BarOf(string label, Scenario scenario, PersonId contender)
    {
        var at = scenario.Cast.Contenders.IndexOf(contender);
        var canLose = scenario.Outcomes.Any(outcome => outcome.Name == scenario.Question!.Fall);
        return new(label, Frequency.Of(Fates, fates => fates[at] == Wins), canLose ? Frequency.Of(Fates, fates => fates[at] == Out) : null);
    }

    /// <summary>A sentence on the runs that the office holder does not win.</summary>
    public string WhoWinsInstead(Scenario scenario)
    {
        var nobody = Frequency.Of(Fates, fates => !fates.Contains(Wins, StringComparison.Ordinal));
        var holder = scenario.Cast.Contenders.IndexOf(scenario.Question!.Holder);
        var rivals = Ranked(scenario, (fates, at) => fates[at] == Wins && fates[holder] != Wins).FindAll(one => one.Wins.Count > 0);
        var undecided = nobody.Count > 0 ? $" In {CardResultsWording.Percent(nobody.Share)} of runs nobody wins." : "";
        return rivals is [var best, ..]
            ? $"Of the rivals, {InText.Person(scenario[best.Contender].Name)} wins most often ({CardResultsWording.Percent(best.Wins.Share)}).{undecided}"
            : $"No rival wins instead.{undecided}";
    }

    /// <summary>Of the unchanged version: a sentence if what really became of the holder seldom happens in it, and else null.</summary>
    public string? MissedRecord(Scenario scenario)
    {
        var question = scenario.Question!;
        var wins = WinsOfEach(scenario).Find(one => one.Contender == question.Holder).Wins;
        if (
            Fates.Length < FewestToJudge
            || wins is null
            || wins.Share.Value is >= Seldom and <= 1 - Seldom
            || Recorded(scenario, question.Headline, question.Holder) is not { } won
        )
            return null;
        var miss = won ? "really won, but seldom or never does" : "really did not win, but nearly always does";
        return won == (wins.Share.Value < Seldom)
            ? $"The computer model does not reproduce this case: {InText.Person(scenario[question.Holder].Name)} {miss} in it."
            : null;
    }

    /// <summary>The letter of what really became of a contender; null if the record does not settle it.</summary>
    public static char? RealFate(Scenario scenario, PersonId contender) =>
        Recorded(scenario, scenario.Question!.Headline, contender) is { } won
            ? Fate(won ? 1 : 0, Recorded(scenario, scenario.Question.Fall, contender) == true ? 1 : 0)
            : null;

    /// <summary>Smaller, for a version that has no band in a chart and is no baseline.</summary>
    public RunOutcomes WithMediansOnly() =>
        Supporters is null ? this : this with { Supporters = [new SupporterShares(Supporters).Medians] };

    private List<(PersonId Contender, Frequency Wins)> Ranked(Scenario scenario, Func<string, int, bool> wins) =>
        [
            .. scenario
                .Cast.Contenders.Select((contender, at) => (contender, Wins: Frequency.Of(Fates, fates => wins(fates, at))))
                .OrderByDescending(one => one.Wins.Count),
        ];

    private static bool? Recorded(Scenario scenario, string? outcome, PersonId person) =>
        scenario.Outcomes.FirstOrDefault(one => one.Name == outcome)?.Condition.OnRecord is { } body
        && !scenario.Record.Tenures.IsEmpty
        && scenario.Record.Covers.Contains(body)
            ? new RecordView(scenario)
                .Judge(scenario.Calendar.Until)
                .Where(one => one.Outcome.Name == outcome)
                .Max(one => (bool?)(one.Person == person && one.Holds))
            : null;

    private static char Fate(double wins, double isOut) =>
        wins > 0 ? Wins
        : isOut > 0 ? Out
        : Seated;
}
