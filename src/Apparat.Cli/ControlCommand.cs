using System.CommandLine;
using System.Globalization;
using Apparat.Numerics;
using Apparat.Reporting;

namespace Apparat.Cli;

/// <summary><c>apparat control</c>: who controls whom by the votes they hold in one another.</summary>
internal sealed class ControlCommand(Terminal terminal)
{
    public Command Make()
    {
        var scenario = SharedOptions.Scenario();
        var threshold = new Option<string>("--threshold")
        {
            Description = "Control takes more than this part of the votes: 1/2, 50%, 2/3.",
            DefaultValueFactory = _ => "1/2",
            HelpName = "PART",
        };
        var json = SharedOptions.Json();
        var command = new Command(
            "control",
            "Show which body controls which through the votes it holds in it, directly or through others, for example in a group of companies."
        )
        {
            scenario,
            threshold,
            json,
        };
        command.SetAction(parse =>
        {
            var read = ScenarioFile.Load(parse.GetValue(scenario)!);
            var part = Part(parse.GetValue(threshold)!);
            var relation = VotingGameOptions.Guarded(() => ControlOf.Votes(read));
            if (parse.GetValue(json))
                terminal.Write(ControlReport.ToJson(relation, part));
            else
                terminal.Show(ControlReport.Of(read.Name, relation, part));
            return ExitCode.Done;
        });
        return command;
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
