namespace Apparat;

/// <summary>Forecasts from a scenario's first day, and their scores against what happened.</summary>
public static class Forecast
{
    private const int MostValues = 20_000_000;

    /// <summary>Where a scenario keeps what happened: observed.csv for a folder, NAME.observed.csv for NAME.yaml.</summary>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    internal static string FileOf(string scenario)
    {
        var file = scenario == ScenarioFile.StandardInput ? ScenarioFile.MainFile : ScenarioFile.Find(scenario);
        return ScenarioFile.IsOfItsFolder(file)
            ? ScenarioFile.FolderOf(file) + "observed.csv"
            : Path.ChangeExtension(ScenarioFile.FromHere(file), ".observed.csv");
    }

    /// <summary>Reads a table of what to forecast and what happened. Days on which the real seats are given are left out.</summary>
    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    internal static ImmutableArray<ForecastTarget> Targets(Scenario scenario, string file)
    {
        if (!File.Exists(file))
            throw new FileNotFoundException(
                $"There is no file \"{file}\". A forecast needs a table with the columns date, measure and value. Leave a value empty if it is not known yet.",
                file
            );
        var diagnostics = new Diagnostics();
        var text = TextFile.Read(file, InputFile.Read(file), diagnostics);
        var targets = text is null ? [] : ObservedTable.Read(file, text, scenario, Words.Of(scenario), diagnostics);
        return diagnostics.HasErrors
            ? throw ScenarioException.Of(diagnostics.All, file, (text ?? "").Split('\n'))
            : targets.RemoveAll(target => target.Day <= scenario.RealSeats?.Until);
    }

    /// <summary>Simulates the scenario and scores its forecasts. When cancelled, the answer uses the finished runs.</summary>
    /// <exception cref="ArgumentException">Runs times targets are too many to hold.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled before any run was finished.</exception>
    public static async Task<ForecastAnswer> Run(
        Scenario scenario,
        ImmutableArray<ForecastTarget> targets,
        ulong seed,
        int runs,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        if ((long)runs * targets.Length > MostValues)
            throw new ArgumentException($"With this table a forecast takes at most {MostValues / targets.Length} runs.");
        var plan = ForecastAnswer.Plan(scenario, targets, seed, runs);
        var table = await (runner ?? new LocalRunner()).Run(plan, progress, cancel).ConfigureAwait(false);
        return table.Runs > 0 ? ForecastAnswer.Read(scenario, targets, table) : throw new OperationCanceledException(cancel);
    }

    /// <summary>Scores a table with the columns forecast (a probability) and outcome (yes or no).</summary>
    /// <exception cref="ScenarioException">It has errors.</exception>
    internal static ProbabilityScores Score(string file)
    {
        var source = new NumberTableFile(file);
        var forecasts = source.Numbers(source.Find("forecast", "forecasts", "probability", "p"));
        var outcomes = source.Numbers(source.Find("outcome", "outcomes", "observed", "happened"));
        if (forecasts.Length == 0)
            throw source.Refusal(1, "This table has no rows.");
        if (Array.FindIndex(forecasts, p => p is < 0 or > 1) is >= 0 and var improbable)
            throw source.Refusal(source.Table.LineOf(improbable), "This forecast is not a probability.", "Write 0.3 or 30%.");
        if (Array.FindIndex(outcomes, y => y is not (0 or 1)) is >= 0 and var undecided)
            throw source.Refusal(source.Table.LineOf(undecided), "This outcome is neither yes nor no.", "Write yes or 1, no or 0.");
        return ScoringRules.Of([.. forecasts.Zip(outcomes, (p, y) => (p, y == 1))]);
    }
}
