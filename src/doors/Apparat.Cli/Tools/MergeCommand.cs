using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat merge</c>: joins the slices of a plan.</summary>
internal sealed class MergeCommand(Terminal terminal)
{
    public Command Make()
    {
        var (json, force) = (SharedOptions.Json(), SharedOptions.Force());
        var folders = new Argument<string[]>("folders")
        {
            Description = "The results folders of all slices, in any order.",
            Arity = ArgumentArity.OneOrMore,
        };
        var output = new Option<string>("--out")
        {
            Description = "The folder for the combined results.",
            HelpName = "DIR",
            Required = true,
        };
        var command = new Command(
            "merge",
            "Combine the results of a run that was split into slices. The result is identical to running it in one piece."
        )
        {
            folders,
            output,
            force,
            json,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var from = parse.GetValue(folders)!;
                var to = parse.GetValue(output)!;
                var (runs, fingerprint) = await Merge.Run(from, to, parse.GetValue(force), cancel);
                if (parse.GetValue(json))
                    terminal.Write(
                        new JsonObject
                        {
                            ["schema"] = "apparat/merge/1",
                            ["slices"] = from.Length,
                            ["runs"] = runs,
                            ["fingerprint"] = fingerprint.ToString(),
                            ["folder"] = to,
                        }
                    );
                else
                    terminal.DataLine($"Combined {from.Length} slices with {runs} runs in {to}. Fingerprint {fingerprint}.");
                return ExitCode.Done;
            }
        );
        return command;
    }
}
