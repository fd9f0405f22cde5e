using Apparat.Vocabulary;

namespace Apparat;

/// <summary>The main job: how far does an office explain an outcome?</summary>
public static class Explain
{
    /// <summary>The default place for stored runs: the user's cache folder.</summary>
    public static string DefaultStore =>
        Environment.GetEnvironmentVariable("APPARAT_STORE") is { Length: > 0 } given
            ? given
            : Path.Combine(
                Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify)
                    is { Length: > 0 } cache
                    ? cache
                    : Path.GetTempPath(),
                "apparat",
                "ensembles"
            );

    /// <summary>A store of ensembles for the built-in vocabulary.</summary>
    public static EnsembleStore Store(string folder) => new(folder, Words.Assemblies);

    /// <summary>The provisions of a scenario in words, under the names by which they are struck.</summary>
    public static ImmutableDictionary<string, string> Provisions(Scenario scenario) =>
        new SentenceWriter(Words.Of(scenario), scenario).Provisions;

    /// <summary>Answers the question of a scenario.</summary>
    /// <param name="scenario">It must ask a question.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="sizes">How many runs each part gets; null for the defaults.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Told how far the runs have come.</param>
    /// <param name="cancel">When cancelled, the answer uses the finished runs and says so.</param>
    /// <exception cref="ArgumentException">The scenario has no question.</exception>
    public static Task<Explanation> Run(
        Scenario scenario,
        ulong seed,
        ExplainSizes? sizes = null,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    ) => Run(scenario, fit: null, seed, sizes, runner, progress, cancel);

    /// <summary>Explains an outcome with a fit to the record, from <see cref="Fit.Run"/> or <see cref="FitFile.Find"/>; null for none.</summary>
    public static async Task<Explanation> Run(
        Scenario scenario,
        FitResult? fit,
        ulong seed,
        ExplainSizes? sizes = null,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    ) =>
        await Answer(Study(scenario, fit, seed, sizes), new EnsembleSet(), runner ?? new LocalRunner(), progress, cancel)
            .ConfigureAwait(false);

    /// <summary>The model's answer in one paragraph, without the runs that only later parts need.</summary>
    /// <remarks>The usual numbers of runs are multiplied by <paramref name="scale"/>.</remarks>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static async Task<ImmutableArray<string>> Opening(
        string name,
        ulong seed,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        double scale = 1,
        CancellationToken cancel = default
    )
    {
        var scenario = ScenarioFile.Load(name);
        var sizes = new ExplainSizes().Scaled(scale) with { Matrix = 1, Shares = 1, SharesSecond = 1, Rivals = 1 };
        var (fit, notice) = FitFile.Find(name, scenario);
        var answer = await Run(scenario, fit, seed, sizes, runner, progress, cancel).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        return [.. ExplanationReport.Opening(answer), .. fit is not null && notice is not null ? new[] { notice } : []];
    }

    /// <summary>Answers the question of a scenario with all that a full report has beside it, on the same runs as far as they go.</summary>
    /// <param name="scenario">It must ask a question.</param>
    /// <param name="accounts">The scenario whose rival accounts are compared, as <see cref="ScenarioFile.Find"/> takes it; null for none.</param>
    /// <param name="divisions">Not used: the turning points are those of a simulated run.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="sizes">How many runs each part of the explanation gets.</param>
    /// <param name="more">How many runs the rest gets.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Told how far the runs have come.</param>
    /// <param name="cancel">When cancelled, what is finished is answered from, and the answers say so.</param>
    /// <exception cref="ArgumentException">The scenario has no question, or its accounts cannot be compared.</exception>
    public static Task<(Explanation Answer, Companions Beside)> Everything(
        Scenario scenario,
        string? accounts,
        IReadOnlyList<RecordedDivision> divisions,
        ulong seed,
        ExplainSizes sizes,
        CompanionSizes more,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    ) => Everything(scenario, fit: null, accounts, divisions, seed, sizes, more, runner, progress, cancel);

    /// <summary>The explanation and its additional analyses, with a fit to the record; null for none.</summary>
    public static async Task<(Explanation Answer, Companions Beside)> Everything(
        Scenario scenario,
        FitResult? fit,
        string? accounts,
        IReadOnlyList<RecordedDivision> divisions,
        ulong seed,
        ExplainSizes sizes,
        CompanionSizes more,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        runner ??= new LocalRunner();
        var additional = new AdditionalAnalyses(fit?.Best(scenario) ?? scenario, accounts, seed, sizes, more);
        var set = new EnsembleSet();
        var answer = await Answer(Study(scenario, fit, seed, sizes), set, runner, progress, cancel).ConfigureAwait(false);
        return (answer, await additional.Answer(set, runner, progress, cancel).ConfigureAwait(false));
    }

    internal static ExplainStudy Study(Scenario scenario, FitResult? fit, ulong seed, ExplainSizes? sizes) =>
        new(scenario, fit, seed, sizes, Accounts.Recorded(scenario))
        {
            Support = scenario.Measures.OfType<Patronage>().FirstOrDefault(p => p.Organ == scenario.Question?.DecisiveBody),
        };

    /// <summary>Runs whatever a study needs beyond what there is until it needs nothing more, and reads the answer.</summary>
    internal static async Task<TAnswer> Answer<TAnswer>(
        IStudy<TAnswer> study,
        EnsembleSet set,
        IEnsembleRunner runner,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        while (!cancel.IsCancellationRequested && study.Needs(set) is { Count: > 0 } plans)
        {
            await foreach (var ensemble in runner.RunAll(plans, progress, cancel).ConfigureAwait(false))
                set.Add(ensemble);
        }
        return study.Read(set);
    }
}
