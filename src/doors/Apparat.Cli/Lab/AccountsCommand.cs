namespace Apparat.Cli;

/// <summary><c>apparat accounts</c>: compares historians' interpretations with one another and with the record.</summary>
internal sealed class AccountsCommand(Terminal terminal)
{
    public Command Make()
    {
        var (file, json, seed, threads) = (SharedOptions.Scenario(), SharedOptions.Json(), SharedOptions.Seed(), SharedOptions.Threads());
        var progress = SharedOptions.Progress();
        var runs = SharedOptions.Runs(2000, "Number of runs per interpretation. Each of its assumptions alone gets half of that.");
        var more = SharedOptions.Texts("--account", "FILE", "Also include an interpretation from a file of your own.");
        var full = SharedOptions.Flag("--full", "Also print every recorded fact compared and every assumption.");
        var fresh = SharedOptions.Fresh();
        var cluster = new ClusterOptions(terminal);
        var command = new Command(
            "accounts",
            "Compare historians' interpretations of the same events: how likely each makes the main outcome, which fits the recorded facts best, and how reliable that choice is."
        )
        {
            file,
            more,
            runs,
            seed,
            threads,
            fresh,
            full,
            progress,
            json,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var runner = StudyOptions.Storing(terminal, cluster.Runner(parse.GetValue(threads)), parse.GetValue(fresh));
                AccountsAnswer answer;
                using (var teller = RunProgressDisplay.Of(terminal, parse.GetValue(progress)))
                {
                    try
                    {
                        answer = await Accounts.Compare(
                            StudyInput.NoEdition(parse.GetValue(file)!),
                            parse.GetValue(more) ?? [],
                            parse.GetValue(seed),
                            parse.GetValue(runs),
                            runner,
                            teller,
                            cancel
                        );
                    }
                    catch (ArgumentException e)
                    {
                        throw new UsageException(e.Message);
                    }
                }
                var report = AccountsReport.Of(answer, ProgramVersion.Line);
                if (parse.GetValue(json))
                    terminal.Data(JsonRenderer.Render(report));
                else
                    terminal.Show(parse.GetValue(full) ? report : ReportShortener.Of(report));
                if (answer.IsComplete)
                    return ExitCode.Done;
                return terminal.Stopped();
            }
        );
        return cluster.AddTo(command);
    }
}
