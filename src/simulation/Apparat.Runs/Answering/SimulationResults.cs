namespace Apparat.Runs;

/// <summary>What the runs show, whether they were just simulated or came with the scenario.</summary>
/// <param name="Trials">The versions that the page shows.</param>
/// <param name="Versions">How their runs ended, by the name of the version. One that was not reached has none.</param>
/// <param name="Report">The tables.</param>
internal sealed record SimulationResults(AnswerVariants Trials, IReadOnlyDictionary<string, RunOutcomes> Versions, Report Report)
{
    public const string WereSaved = "The simulation was run earlier, and its results were saved.";

    private const string HowToGetTheStudy =
        "Add --full for office or person, each factor's contribution, the rivals one by one, and the stress tests.";

    /// <summary>The unchanged run from which the page follows a vote back.</summary>
    public int ToldRun { get; init; }

    /// <summary>Why that run was picked, and what it lacks; null if it is simply the first.</summary>
    public RunPick? Pick { get; init; }

    /// <summary>That vote, if it came with saved results.</summary>
    public VoteStory? SavedVote { get; init; }

    /// <summary>Simulates those of some plans that a set lacks.</summary>
    public static async Task<Dictionary<string, RunOutcomes>> Simulate(
        IEnumerable<EnsemblePlan> plans,
        EnsembleSet set,
        IEnsembleRunner runner,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        await foreach (var runs in runner.RunAll(set.Missing(plans), progress, cancel).ConfigureAwait(false))
            set.Add(runs);
        return plans.DistinctBy(plan => plan.WorldName).ToDictionary(plan => plan.WorldName, plan => RunOutcomes.Of(plan, set));
    }

    /// <summary>In place of the tables of a whole study: its cautions for the first pair, and how to get the rest.</summary>
    public static Report InShort(AnswerVariants trials, EnsembleSet set, string command)
    {
        var versions = WorldRun.Of(trials.Shown.Where(plan => set.Rows(plan).Count > 0), set);
        return new(
            trials.Scenario.Question!.Text,
            [],
            CautionsSection.Of(Caution.AllFor(new Compare(trials.Main.With, trials.Main.Without).Read(set))),
            [
                $"To repeat this: {command}",
                HowToGetTheStudy,
                ProgramVersion.Line,
                Invariant(
                    $"{versions.Sum(v => v.Runs)} runs of {versions.Length} versions; fingerprint {Fingerprint.Combine(versions.Select(v => v.Fingerprint))}."
                ),
            ]
        );
    }

    /// <summary>Saved results name the command that made them, which a copy of the scenario does not share.</summary>
    public SimulationResults AsKnown(string command) =>
        this with
        {
            Report = Report with { Colophon = [WereSaved, $"To repeat this: {command} --fresh", .. Report.Colophon.Skip(1)] },
        };

    /// <summary>Without the tables of the whole study, which saved results have.</summary>
    public SimulationResults WithoutTheStudy() =>
        Report.Lead.IsEmpty ? this : this with { Report = new(Report.Title, [], [], [HowToGetTheStudy, .. Report.Colophon]) };

    /// <summary>Of a model that misses its case, a page shows only the first pair.</summary>
    public SimulationResults InShortIfMissed() =>
        EndingsOf(Trials.Main.With).MissedRecord(Trials.Scenario) is null
            ? this
            : new(
                Trials,
                new[] { Trials.Main.With, Trials.Main.Without }.ToDictionary(plan => plan.WorldName, EndingsOf),
                Report with
                {
                    Sections = [],
                }
            );

    public RunOutcomes EndingsOf(EnsemblePlan plan) => Versions.GetValueOrDefault(plan.WorldName) ?? RunOutcomes.None;

    public Frequency Wins(EnsemblePlan plan) => Frequency.Of(Won(plan), won => won > 0);

    /// <summary>The wins and losses of a contender, who is the holder unless another is named.</summary>
    public OutcomeBar Bar(string label, EnsemblePlan plan, PersonId? contender = null) =>
        EndingsOf(plan).BarOf(label, Trials.Scenario, contender ?? Trials.Scenario.Question!.Holder);

    /// <summary>How much more often the holder wins in one version than in the same runs of another.</summary>
    public Estimate Gain(EnsemblePlan with, EnsemblePlan without)
    {
        var (first, second) = (Won(with), Won(without));
        var runs = Math.Min(first.Length, second.Length);
        return PairedCounts.Of(first.AsSpan(0, runs), second.AsSpan(0, runs)).Difference;
    }

    /// <summary>Of the holder's wins with the powers, those that the same random draws do not give without them.</summary>
    public Frequency WinsThatNeeded(OfficePowersComparison powers) =>
        Frequency.Of(Won(powers.With).Zip(Won(powers.Without)).Where(run => run.First > 0), run => run.Second == 0);

    public bool Has(params EnsemblePlan[] plans) => plans.All(plan => Won(plan).Length > 0);

    private double[] Won(EnsemblePlan plan)
    {
        var holder = Trials.Scenario.Cast.Contenders.IndexOf(Trials.Scenario.Question!.Holder);
        return [.. EndingsOf(plan).Fates.Select(fates => fates[holder] == RunOutcomes.Wins ? 1.0 : 0)];
    }
}
