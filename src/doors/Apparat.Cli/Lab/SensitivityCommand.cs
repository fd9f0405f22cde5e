namespace Apparat.Cli;

/// <summary><c>apparat sensitivity</c>: Sobol indices of a scenario, or of a table from any other model.</summary>
internal sealed class SensitivityCommand(Terminal terminal)
{
    public Command Make()
    {
        var study = new StudyOptions(terminal, 4000, "Number of runs of a scenario.");
        study.Scenario.Description = "A scenario, or a .csv or .tsv table with a column for each input and one for the result.";
        var result = SharedOptions.Text(
            "--result",
            "NAME",
            "What to explain: an outcome or measure such as wins(Ada), or a column. By default the main outcome, or a table's column called result, or else its last."
        );
        var inputs = SharedOptions.Text("--inputs", "A,B,C", "Study only these inputs or columns.");
        var command = new Command(
            "sensitivity",
            "Show which inputs a result depends on most (Sobol indices), in a scenario or in a table of points and results."
        )
        {
            result,
            inputs,
        };
        study.AddTo(command);
        command.SetAction(
            async (parse, cancel) =>
            {
                var (name, explained) = (parse.GetValue(study.Scenario)!, parse.GetValue(result));
                var chosen = parse.GetValue(inputs)?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    ?? [];
                if (TableText.IsNamed(name))
                {
                    if (!study.IsAsFiled(parse))
                        throw new UsageException($"--account, --with and --set change a scenario, but {name} is a table.");
                    var ofTable = Sensitivity.OfTable(name, explained, chosen, cancel);
                    return Tell(ofTable, SensitivityReport.Of(ofTable, ProgramVersion.Line));
                }
                var plan = EnsemblePlan.Of(study.Load(parse), null, parse.GetValue(study.Seed), parse.GetValue(study.Runs));
                var ofRuns = await study.Ask(parse, (runner, progress) =>
                    Sensitivity.OfScenario(plan, explained, chosen, runner, progress, cancel)
                );
                string[] only = chosen.Length > 0 ? ["--inputs", $"\"{string.Join(',', chosen)}\""] : [];
                string[] of = explained is null ? [] : ["--result", $"\"{explained}\""];
                var colophon = $"{ProgramVersion.Line} To repeat this: {study.CommandOf(parse, "sensitivity", [.. of, .. only])}";
                return Tell(ofRuns, SensitivityReport.Of(ofRuns, colophon));

                int Tell(SensitivityAnswer answer, Report report) =>
                    study.Tell(parse, report, () => SensitivityReport.Json(answer), answer.IsComplete);
            }
        );
        return command;
    }
}
