using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat forecast</c>: the model's bands against what happened, for one scenario or all in a folder.</summary>
internal sealed class ForecastCommand(Terminal terminal)
{
    public Command Make()
    {
        var study = new StudyOptions(terminal, 1000, "Number of runs.");
        study.Scenario.Description = "The scenario, or a folder of scenarios that have their observed values next to them.";
        var observed = SharedOptions.Text(
            "--observed",
            "FILE",
            "A table with the columns date, measure and value. By default observed.csv in the scenario's folder."
        );
        var command = new Command(
            "forecast",
            "Forecast any measure, compare it with what happened, and score the model against simple guesses."
        )
        {
            observed,
        };
        study.AddTo(command);
        command.SetAction((parse, cancel) => Run(parse, study, parse.GetValue(observed), cancel));
        return command;
    }

    private async Task<int> Run(ParseResult parse, StudyOptions study, string? observed, CancellationToken cancel)
    {
        var (given, seed, runs) = (parse.GetValue(study.Scenario)!, parse.GetValue(study.Seed), parse.GetValue(study.Runs));
        var all = ScenarioFile.All(given);
        if (all is [var only and not ScenarioFile.StandardInput] && !Check(only))
            return ExitCode.BadInput;
        // Every file is read before anything is simulated.
        var asked = (
            from name in all
            let file = observed ?? Forecast.FileOf(name)
            where all.Length == 1 || !IsOnlyTheBase(name)
            where all.Length == 1 || observed is not null || File.Exists(file)
            let scenario = study.Load(parse, name)
            select (Name: name == given ? name : ShortName(given, name), Scenario: scenario, Targets: Forecast.Targets(scenario, file))
        ).ToList();
        if (asked.Count == 0)
            throw new UsageException($"No scenario in \"{given}\" has a file observed.csv next to it.");

        var cases = new List<(string Name, ForecastAnswer Answer)>();
        foreach (var (name, scenario, targets) in asked.TakeWhile(_ => cases.Count == 0 || !cancel.IsCancellationRequested))
            cases.Add(
                (name, await study.Ask(parse, (runner, progress) => Forecast.Run(scenario, targets, seed, runs, runner, progress, cancel)))
            );

        var isComplete = cases.Count(c => c.Answer.IsComplete) == asked.Count;
        var colophon =
            $"{ProgramVersion.Line} To repeat this: {study.CommandOf(parse, "forecast", observed is null ? [] : ["--observed", $"\"{observed}\""])}";
        var report = asked.Count == 1 ? ForecastReport.Of(cases[0].Answer, colophon) : ForecastReport.Of(cases, colophon);
        return study.Tell(parse, report, Json, isComplete);

        JsonObject Json() =>
            new()
            {
                ["schema"] = "apparat/forecast/1",
                ["seed"] = seed,
                ["is_complete"] = isComplete,
                ["cases"] = JsonArrays.Of(cases, c => ForecastJson.Of(c.Name, c.Answer)),
                ["cautions"] = StudyOptions.ToJson(cases.SelectMany(c => Caution.AllFor(c.Answer))),
            };
    }

    // Too few people or an event that never happens spoil a forecast. A missing source does not.
    private bool Check(string scenario)
    {
        const string NoSource = "APP504";
        var read = ScenarioFile.Read(scenario);
        terminal.Say(
            read,
            read.Diagnostics.Where(d => d is { Severity: Severity.Error } or { Severity: Severity.Warning, Code: not NoSource })
        );
        return read.IsUsable;
    }

    private static bool IsOnlyTheBase(string file) =>
        Path.GetDirectoryName(file) is { } folder
        && Path.GetFileName(file) == ScenarioFile.MainFile
        && ScenarioFile.WithoutRecordedStart(folder) != folder;

    private static string ShortName(string folder, string file) =>
        Path.GetRelativePath(folder, ScenarioFile.IsOfItsFolder(file) ? Path.GetDirectoryName(file)! : Path.ChangeExtension(file, null))
            .Replace('\\', '/');
}
