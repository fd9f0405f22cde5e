using System.Globalization;

namespace Apparat.Cli;

/// <summary><c>apparat control</c>: who can control the board; for a scenario of held votes, who controls whom by the votes they hold.</summary>
internal sealed class ControlCommand(Terminal terminal)
{
    public Command Make()
    {
        var files = ScenarioOrByLawsArgument.Files();
        var threshold = new Option<string>("--threshold")
        {
            Description = "For a scenario: control takes more than this part of the votes: 1/2, 50%, 2/3.",
            DefaultValueFactory = _ => "1/2",
            HelpName = "PART",
        };
        var json = SharedOptions.Json();
        var command = new Command(
            "control",
            "Show who chooses whom under your by-laws or in a scenario, and how control could change. Where bodies hold votes in one another, as in a group of companies, show which controls which."
        )
        {
            files,
            threshold,
            json,
        };
        var board = new BoardControlOptions(terminal);
        board.AddTo(command);
        command.SetAction(
            (parse, cancel) =>
                Task.FromResult(
                    parse.GetValue(files) is [var name] && !ScenarioSearch.IsDocument(name) && !JottedRules.Are(name)
                        ? OfScenario(name, parse, cancel)
                        : OfByLaws(parse, cancel)
                )
        );
        return command;

        int OfByLaws(ParseResult parse, CancellationToken cancel) =>
            parse.GetResult(threshold) is { Implicit: false }
                ? throw new UsageException(
                    "--threshold applies to a scenario. For by-laws, control is more than half of the board's seats."
                )
                : board.Run(parse.GetValue(files)!, parse, parse.GetValue(json), cancel);

        int OfScenario(string name, ParseResult parse, CancellationToken cancel)
        {
            var read = ScenarioFile.Load(name);
            if (
                command.Options.Except([threshold, json]).FirstOrDefault(option => parse.GetResult(option) is { Implicit: false }) is
                { } other
            )
                throw new UsageException($"{other.Name} applies to a document such as by-laws.docx. Leave it out for a scenario.");
            var part = Part(parse.GetValue(threshold)!);
            var asksForVotes = parse.GetResult(threshold) is { Implicit: false };
            if (!asksForVotes && VotingGameOptions.Guarded(() => ControlOf.Seats(read, cancel)) is { } answer)
            {
                if (parse.GetValue(json))
                    terminal.Write(ControlJson.Of(answer));
                else
                    terminal.Prose(ControlText.Of(answer, terminal.Fit(TextFindings.Width), withQuotes: false));
                return ExitCode.Done;
            }
            var relation = VotingGameOptions.Guarded(() => ControlOf.Votes(read));
            if (parse.GetValue(json))
                terminal.Write(ControlReport.ToJson(relation, part));
            else
                terminal.Show(ControlReport.Of(read.Name, relation, part));
            return ExitCode.Done;
        }
    }

    private static Fraction Part(string text)
    {
        var parts = text.TrimEnd('%').Split('/');
        if (
            text.EndsWith('%')
            && decimal.TryParse(parts[0], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
            && parts.Length == 1
            && percent is >= 0 and < 100
        )
            return new Fraction((long)(percent * 1_000_000), 100_000_000);
        if (
            parts.Length == 2
            && long.TryParse(parts[0], NumberStyles.None, CultureInfo.InvariantCulture, out var above)
            && long.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out var below)
            && below > 0
            && above < below
        )
            return new Fraction(above, below);
        throw new UsageException($"\"{text}\" is not a part of the votes. Write for example 1/2, 50% or 2/3.");
    }
}
