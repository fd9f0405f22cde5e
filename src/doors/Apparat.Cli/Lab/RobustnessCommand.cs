namespace Apparat.Cli;

/// <summary><c>apparat robustness</c>: the main outcome under every modelling choice that could have been made otherwise.</summary>
internal sealed class RobustnessCommand(Terminal terminal)
{
    public Command Make()
    {
        var study = new StudyOptions(terminal, 1000, "Number of runs per version; each model design needs two versions.");
        var strike = SharedOptions.Texts(
            "--strike",
            "C6",
            "Study the effect of these clauses, such as C8 or C2/slate, instead of the powers of the office."
        );
        var channels = SharedOptions.Flag(
            "--channels",
            "Instead of other model designs, switch off gratitude, career and fear in turn, to see through which of them the clauses work."
        );
        var command = new Command(
            "robustness",
            "Robustness check: repeat the main result under other reasonable model designs, and show how much it changes."
        );
        command.AddOptions(strike, channels);
        study.AddTo(command);
        command.SetAction(
            async (parse, cancel) =>
            {
                var scenario = study.Load(parse);
                if (scenario.Question is null)
                    throw new UsageException("This scenario has no question. Add \"question:\" to the scenario.");
                // Read as a change, so that an unknown provision is reported in the usual way.
                var struck = parse.GetValue(strike) ?? [];
                ScenarioFile.Change(scenario, struck.Select(s => $"strike {s}"), []);
                var shut = parse.GetValue(channels);
                var answer = await study.Ask(parse, (runner, progress) =>
                    ModellingChoices.Run(
                        scenario,
                        parse.GetValue(study.Seed),
                        parse.GetValue(study.Runs),
                        struck,
                        shut ? ModellingChoices.Channels : ModellingChoices.All,
                        runner,
                        progress,
                        cancel
                    )
                );
                var again = study.CommandOf(
                    parse,
                    "robustness",
                    [.. struck.SelectMany(s => new[] { "--strike", s }), .. shut ? new[] { "--channels" } : []]
                );
                var colophon = $"{ProgramVersion.Line} To repeat this: {again}";
                var report = shut
                    ? RobustnessReport.Of(answer, colophon, "One motive switched off at a time")
                    : RobustnessReport.Of(answer, colophon);
                return study.Tell(parse, report, answer.IsComplete);
            }
        );
        return study.Cluster.AddTo(command);
    }
}
