using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Apparat.Cli;

/// <summary>Help on a command ends with its examples. Help on the program fits one screen, unless all of it is asked for.</summary>
internal sealed class TeachingHelp(Terminal terminal, HelpAction usual, IReadOnlyList<ListedCommand> commands)
    : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => usual.ClearsParseErrors;

    /// <summary>What <c>apparat</c> alone says.</summary>
    public static string FirstSteps(Command program) =>
        $"{program.Description}\n\nTry these first:\n{Examples.Of(program.Name)}\nFor more commands: apparat --help\n";

    public override int Invoke(ParseResult parseResult)
    {
        var command = parseResult.CommandResult.Command;
        var output = parseResult.InvocationConfiguration.Output;
        if (command.Name == CommandLine.Program)
        {
            output.Write(terminal.Broken(Overview(command, isWhole: parseResult.UnmatchedTokens.Contains("--all"))));
            return ExitCode.Done;
        }
        usual.Invoke(parseResult);
        output.Write(terminal.Broken($"Examples:\n{Examples.Of(command.Name)}"));
        return ExitCode.Done;
    }

    private string Overview(Command program, bool isWhole)
    {
        var listed = commands.Where(c => isWhole || c.IsCommon).ToList();
        var width = listed.Max(c => c.Command.Name.Length);
        var groups = listed
            .GroupBy(c => isWhole ? c.Group : "Commands", c => $"  {c.Command.Name.PadRight(width)}  {c.Summary}\n")
            .Select(lines => $"{lines.Key}:\n{string.Concat(lines)}\n");
        return $"{program.Description}\n\n"
            + "Usage: apparat COMMAND [options], or apparat --version\n"
            + "For the options and examples of a command: apparat COMMAND --help\n\n"
            + string.Concat(groups)
            + (isWhole ? Questions.Help + ExitCode.Table : $"For all {commands.Count} commands and the exit codes: apparat --help --all\n");
    }
}
