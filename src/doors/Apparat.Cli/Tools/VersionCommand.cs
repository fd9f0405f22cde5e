using System.CommandLine.Invocation;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat version</c>: versions of the program, the model and its results.</summary>
internal sealed class VersionCommand(Terminal terminal)
{
    /// <summary><c>apparat --version</c>: the same in the form that most programs know.</summary>
    public Option AsOption() => new VersionOption { Action = new PrintVersionAction(terminal) };

    public Command Make()
    {
        var json = SharedOptions.Json();
        var command = new Command(
            "version",
            "Show the versions of the program, the model and the results. Builds with the same results version give identical results."
        )
        {
            json,
        };
        command.SetAction(parse =>
        {
            if (parse.GetValue(json))
                terminal.Write(
                    new JsonObject
                    {
                        ["schema"] = "apparat/version/1",
                        ["program"] = ProgramVersion.Program,
                        ["model"] = ProgramVersion.Model,
                        ["results_version"] = ProgramVersion.Results,
                    }
                );
            else
                terminal.DataLine(ProgramVersion.Line);
            return ExitCode.Done;
        });
        return command;
    }

    private sealed class PrintVersionAction(Terminal terminal) : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            terminal.DataLine(ProgramVersion.Line);
            return ExitCode.Done;
        }
    }
}
