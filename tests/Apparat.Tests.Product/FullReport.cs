namespace Apparat.Tests;

/// <summary>The study and its additional analyses on the same runs, as <c>explain --everything</c> makes them, at any size.</summary>
internal static class FullReport
{
    public static async Task<(Explanation Answer, Companions Beside)> Of(
        Scenario scenario,
        string? caseName,
        ulong seed,
        ExplainSizes sizes,
        CompanionSizes more,
        IEnsembleRunner? runner = null,
        CancellationToken cancel = default
    )
    {
        runner ??= new LocalRunner();
        var (additional, set) = (new AdditionalAnalyses(scenario, caseName, seed, sizes, more), new EnsembleSet());
        var answer = await Explain.Answer(Explain.Study(scenario, fit: null, seed, sizes), set, runner, progress: null, cancel);
        return (answer, await additional.Answer(set, runner, progress: null, cancel));
    }
}
