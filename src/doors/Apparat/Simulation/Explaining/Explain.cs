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
    internal static EnsembleStore Store(string folder) => new(folder, Words.Assemblies);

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

    /// <summary>Explains an outcome with a fit to the record, from <see cref="Fit.Run"/>; null for none.</summary>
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

    /// <summary>The whole answer, as the command line and the site give it.</summary>
    /// <param name="request">What is asked.</param>
    /// <param name="simulator">For the runs that were not saved.</param>
    /// <param name="beforeTheRuns">Gets the part of the answer that needs no run, so that it can be shown at once.</param>
    /// <param name="cancel">When cancelled, the answer uses the finished runs and says so.</param>
    /// <exception cref="RefusedCallException">The request does not fit the scenario.</exception>
    internal static Task<ExplainResult> Run(
        ExplainRequest request,
        Simulator simulator,
        Action<CaseAnswer>? beforeTheRuns,
        CancellationToken cancel
    ) => new Explainer(request, simulator, cancel).Run(beforeTheRuns);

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
