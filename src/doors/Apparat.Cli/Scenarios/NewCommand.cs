using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat new</c>: a small commented scenario to start from.</summary>
internal sealed class NewCommand(Terminal terminal)
{
    public Command Make()
    {
        var folder = new Argument<string>("folder") { Description = "The folder to create.", DefaultValueFactory = _ => "my-organisation" };
        var kind = new Option<string>("--kind")
        {
            Description = $"What kind of organisation: {string.Join(", ", Starter.Kinds)}.",
            DefaultValueFactory = _ => "board",
            HelpName = "KIND",
        };
        kind.AcceptOnlyFromAmong([.. Starter.Kinds]);
        var json = SharedOptions.Json();
        var command = new Command("new", "Create a small example scenario, with comments, that works at once and is yours to edit.")
        {
            folder,
            kind,
            json,
        };
        command.SetAction(parse => Write(parse.GetValue(folder)!, parse.GetValue(kind)!, parse.GetValue(json)));
        return command;
    }

    private int Write(string folder, string kind, bool json)
    {
        try
        {
            var files = Starter.Write(folder, kind);
            if (json)
                terminal.Write(
                    new JsonObject
                    {
                        ["schema"] = "apparat/new/1",
                        ["kind"] = kind,
                        ["files"] = JsonArrays.Of(files, f => f),
                    }
                );
            else
            {
                foreach (var file in files)
                    terminal.DataLine(file);
                var typed = ImportSummary.Typed(folder);
                terminal.Say($"Next: apparat check {typed}, apparat run {typed}, apparat explain {typed}");
            }
            return ExitCode.Done;
        }
        catch (IOException e)
        {
            throw new UsageException(e.Message);
        }
    }
}
