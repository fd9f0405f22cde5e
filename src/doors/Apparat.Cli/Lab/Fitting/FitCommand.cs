using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat fit</c>: fits a scenario to its record, or a table of simulations to what was observed.</summary>
internal sealed class FitCommand(Terminal terminal)
{
    private readonly StudyOptions _study = new(
        terminal,
        20_000,
        "Number of runs to compare with the facts. Each stops at the last fitted day."
    );
    private readonly TableFitOptions _table = new();
    private readonly Option<string?> _until = SharedOptions.Text(
        "--until",
        "DATE",
        "Fit the facts up to this day. Later facts are held out to check the fit."
    );
    private readonly Option<bool> _save = SharedOptions.Flag(
        "--save",
        "Save the fit beside the scenario, where explain and decided find it. Add --force to replace an earlier one."
    );

    public static Command Make(Terminal terminal)
    {
        var fit = new FitCommand(terminal);
        var command = new Command(
            "fit",
            "Fit the model to what really happened up to a day, and check it on what came later. Ends with exit code 1 if a check fails."
        )
        {
            fit._until,
            fit._save,
        };
        fit._study.AddTo(command);
        fit._study.Scenario.Description += " Or a .csv table of your own simulations.";
        command.AddOptions(fit._table.All);
        command.SetAction(
            (parse, cancel) =>
            {
                var name = parse.GetValue(fit._study.Scenario)!;
                return TableText.IsNamed(name) ? Task.FromResult(fit.OfTable(parse, name)) : fit.OfScenario(parse, name, cancel);
            }
        );
        return fit._study.Cluster.AddTo(command);
    }

    private int OfTable(ParseResult parse, string file)
    {
        Refuse(parse, [_until, _save, _study.Runs, .. _study.Changes], "is for a scenario, not for a table");
        var fit = _table.Fit(parse, file);
        return _study.Tell(
            parse,
            FitReport.Of(fit, Path.GetFileName(file), ProgramVersion.Line),
            () => SimulationFile.ToJson(fit),
            isComplete: true
        );
    }

    private async Task<int> OfScenario(ParseResult parse, string name, CancellationToken cancel)
    {
        Refuse(parse, _table.All, "is for a .csv table; a scenario states what was observed under \"facts:\"");
        var scenario = _study.Load(parse);
        var until = SharedOptions.Day(parse.GetValue(_until))
            ?? throw new UsageException(
                "Say up to which day the facts are fitted: add --until with a date. Later facts are used to check the fit."
            );
        var runs = parse.GetValue(_study.Runs);
        if (runs is < FitStudy.LeastRuns or > FitStudy.MostRuns)
            throw new UsageException($"A fit takes {FitStudy.LeastRuns} to {Figures.Count(FitStudy.MostRuns)} runs.");
        if (parse.GetValue(_save) && !_study.IsAsFiled(parse))
            throw new UsageException("--save keeps the fit of a scenario file as it is. Put your changes into a file, and fit that.");
        var file = parse.GetValue(_save) ? terminal.Files.EnsureWritable(FitFile.PathOf(name), _study.Forces(parse)) : null;

        var fit = await _study.Ask(parse, (runner, progress) =>
            Fit.Run(scenario, until, parse.GetValue(_study.Seed), runs, runner, progress, cancel)
        );
        if (fit is null)
            return terminal.Stopped("Stopped early. The finished runs are stored: type the same command to go on.");
        var again = _study.CommandOf(parse, "fit", "--until", parse.GetValue(_until)!);
        var report = FitReport.Of(fit, scenario.Name, $"{ProgramVersion.Line} To repeat this: {again}");
        var code = _study.Tell(parse, report, () => JsonNode.Parse(Json())!.AsObject(), isComplete: true);
        var files = new OutputFiles(terminal, isComplete: true);
        if (file is not null && files.Write(file, Json, _study.Forces(parse)) is { } written)
            terminal.Say($"Saved the fit: {written}");
        return files.End(code) == ExitCode.Done && !fit.Passed ? ExitCode.Findings : files.End(code);

        string Json() => FitFile.Of(scenario, fit, again).ToJson();
    }

    private static void Refuse(ParseResult parse, Option[] options, string why)
    {
        if (Array.Find(options, o => parse.GetResult(o) is { Implicit: false }) is { } given)
            throw new UsageException($"{given.Name} {why}.");
    }
}
