namespace Apparat;

/// <summary>What lies beside a scenario and can be used for a request: a fit, and results.</summary>
/// <param name="Fit">Null if there is none to use.</param>
/// <param name="Notices">Why a file is not used.</param>
internal sealed record SavedWork(FitResult? Fit, string[] Notices)
{
    /// <summary>Null unless its runs are those that were asked for.</summary>
    public PrecomputedResults? File { get; private init; }

    /// <summary>The runs of that file.</summary>
    public SimulationResults? Results { get; private init; }

    /// <summary>Reads the saved results without checking them. That needs no scenario, so another core can do it while that is read.</summary>
    public static Unchecked? Read(ExplainRequest request)
    {
        var isWanted = request.FitsSavedResults && request.SavedResults != SavedResultsUse.Renew;
        if (!isWanted || !System.IO.File.Exists(PrecomputedResults.PathOf(request.Name)))
            return null;
        var notices = new List<string>();
        return new(PrecomputedResults.Read(request.Name, notices.Add), FitFile.Unchecked(request.Name), notices);
    }

    /// <summary>Keeps of what was read only what belongs to this scenario and this request.</summary>
    public static async Task<SavedWork> Check(
        Unchecked? read,
        ExplainRequest request,
        Scenario scenario,
        bool needsTables,
        CancellationToken cancel
    )
    {
        var onlyFit = FindFit(read, request, scenario);
        if (read is null)
            return onlyFit;
        if (read.Results is not { } saved)
            return onlyFit with { Notices = [.. onlyFit.Notices, .. read.Notices] };
        var isOfOtherRuns = saved.Seed != request.Seed || (request.Runs ?? saved.Runs) != saved.Runs;
        if (isOfOtherRuns)
            return onlyFit;
        if (await saved.For(scenario, onlyFit.Fit, needsTables, cancel) is { } results)
            return onlyFit with { File = saved, Results = results };
        return onlyFit with { Notices = [.. onlyFit.Notices, PrecomputedResults.OutOfDate(request.Name)] };
    }

    private static SavedWork FindFit(Unchecked? read, ExplainRequest request, Scenario scenario)
    {
        if (request.IgnoresFit)
            return new(null, []);
        if (read?.Results?.FitOf(scenario, read.Fit) is { } vouchedFor)
            return new(vouchedFor, []);
        var (fit, notice) = StudyInput.SavedFit(request.Name, scenario, request.IsAsFiled);
        return new(fit, notice is null ? [] : [notice]);
    }

    /// <summary>The two files as they are. The results are null if theirs is damaged or edited, and a notice says so.</summary>
    internal sealed record Unchecked(PrecomputedResults? Results, FitResult? Fit, List<string> Notices);
}
