using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat fmt</c>: formats scenario files.</summary>
internal sealed class FormatCommand(Terminal terminal)
{
    public Command Make()
    {
        var files = new Argument<string[]>("scenarios")
        {
            Description = "The scenario files or folders to format.",
            Arity = ArgumentArity.OneOrMore,
        };
        var check = SharedOptions.Flag(
            "--check",
            "Change nothing; list the files that need formatting, and end with exit code 1 if there are any."
        );
        var json = SharedOptions.Json();
        var command = new Command("fmt", "Format scenario files: standard wording, aligned keys. Comments are kept.")
        {
            files,
            check,
            json,
        };
        command.SetAction(parse => Run(parse.GetValue(files)!, parse.GetValue(check), parse.GetValue(json)));
        return command;
    }

    private int Run(string[] names, bool check, bool json)
    {
        var results = names.Select(Format.Run).ToList();
        foreach (var bad in results.Where(r => !r.IsReadable))
            terminal.Say(bad.Read, bad.Read.Diagnostics);
        foreach (var result in results.Where(r => r.Changes && !check))
            Format.Write(result);
        if (json)
            terminal.Write(new JsonObject { ["schema"] = "apparat/fmt/1", ["files"] = JsonArrays.Of(results, r => new JsonObject
                    {
                        ["file"] = r.File,
                        ["is_readable"] = r.IsReadable,
                        ["changes"] = r.Changes,
                    }) });
        else
        {
            foreach (var result in results.Where(r => r.Changes))
                terminal.DataLine($"{result.File}{(check ? " would change" : "")}");
        }
        return results.Exists(r => !r.IsReadable) ? ExitCode.BadInput
            : check && results.Exists(r => r.Changes) ? ExitCode.Findings
            : ExitCode.Done;
    }
}
