namespace Apparat.Cli;

/// <summary><c>apparat schema</c>: the JSON Schema of scenario files, for editors.</summary>
internal sealed class SchemaCommand(Terminal terminal)
{
    public Command Make()
    {
        var json = SharedOptions.Json();
        var command = new Command("schema", "Print the JSON Schema for scenario files, so that your editor can complete and check them.")
        {
            json,
        };
        command.SetAction(_ =>
        {
            terminal.Data(Words.Schema());
            return ExitCode.Done;
        });
        return command;
    }
}
