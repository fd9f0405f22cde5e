namespace Apparat.Cli;

/// <summary><c>apparat score</c>: proper scores of probabilities from anywhere.</summary>
internal sealed class ScoreCommand(Terminal terminal)
{
    public Command Make()
    {
        var table = new Argument<string>("table")
        {
            Description = "A table with the columns forecast (a probability) and outcome (yes or no).",
        };
        var json = SharedOptions.Json();
        var command = new Command("score", "Score anyone's probabilities against what happened: Brier score and log score.")
        {
            table,
            json,
        };
        command.SetAction(parse =>
        {
            var scores = Forecast.Score(parse.GetValue(table)!);
            if (parse.GetValue(json))
                terminal.Write(ScoreReport.Json(scores));
            else
                terminal.Show(ScoreReport.Of(scores, ProgramVersion.Line));
            return ExitCode.Done;
        });
        return command;
    }
}
