using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Apparat.Cli;

/// <summary>Help on a command ends with its examples. Help on the program fits one screen, unless all of it is asked for.</summary>
internal sealed class HelpWithExamples(Terminal terminal, HelpAction usual, IReadOnlyList<ListedCommand> commands)
    : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => usual.ClearsParseErrors;

    /// <summary>What <c>apparat</c> alone says.</summary>
    public static string FirstSteps(Command program) =>
        $"{Opening(program)}In your browser, with a game and a lesson: apparat open\nFor more commands: apparat --help\n";

    public override int Invoke(ParseResult parseResult)
    {
        var command = parseResult.CommandResult.Command;
        var output = parseResult.InvocationConfiguration.Output;
        if (command.Name == CommandLineRunner.Program)
        {
            output.Write(terminal.Broken(parseResult.UnmatchedTokens.Contains("--all") ? Whole(command) : Short(command)));
            return ExitCode.Done;
        }
        usual.Invoke(parseResult);
        output.Write(terminal.Broken($"Examples:\n{UsageExamples.Of(command.Name)}"));
        return ExitCode.Done;
    }

    public static string HeadingOf(CommandGroup group) =>
        group switch
        {
            CommandGroup.ByLaws => "Check by-laws",
            CommandGroup.Seats => "Count seats and votes",
            CommandGroup.Simulation => "Simulate an organisation",
            CommandGroup.History => "Teach or study history",
            CommandGroup.Lab => "Tools for research",
            CommandGroup.Tools => "Tools for every job",
            _ => throw new ArgumentOutOfRangeException(nameof(group)),
        };

    private static string Opening(Command program) => $"{program.Description} Try these first:\n{UsageExamples.Of(program.Name)}\n";

    private string Short(Command program) =>
        Opening(program)
        + Listed([.. commands.Where(c => c.IsCommon)], _ => "More commands")
        + $"Options: apparat COMMAND --help. All {commands.Count} commands: apparat --help --all\n";

    private string Whole(Command program) =>
        $"{program.Description}\n\n"
        + "Usage: apparat COMMAND [options], or apparat --version\n"
        + "For the options and examples of a command: apparat COMMAND --help\n\n"
        + Listed([.. commands.OrderBy(c => c.Group)], c => HeadingOf(c.Group))
        + AmbiguousDateOrNumberPrompt.Help
        + ExitCode.Table;

    private static string Listed(IReadOnlyList<ListedCommand> listed, Func<ListedCommand, string> heading)
    {
        var width = listed.Max(c => c.Command.Name.Length);
        var groups = listed.GroupBy(heading, c => $"  {c.Command.Name.PadRight(width)}  {c.Summary}\n");
        return string.Concat(groups.Select(lines => $"{lines.Key}:\n{string.Concat(lines)}\n"));
    }
}
