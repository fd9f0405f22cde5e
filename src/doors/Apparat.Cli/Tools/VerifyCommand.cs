using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat verify</c>: simulates a result again and compares every number.</summary>
internal sealed class VerifyCommand(Terminal terminal)
{
    public Command Make()
    {
        var (json, threads, progress) = (SharedOptions.Json(), SharedOptions.Threads(), SharedOptions.Progress());
        var folder = new Argument<string>("folder") { Description = "A results folder, as written by apparat run." };
        var command = new Command(
            "verify",
            "Repeat the runs of a results folder and check that every number matches. The folder is not changed."
        )
        {
            folder,
            threads,
            progress,
            json,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var name = parse.GetValue(folder)!;
                Verification found;
                using (var teller = RunProgressDisplay.Of(terminal, parse.GetValue(progress)))
                    found = await Verify.Run(name, parse.GetValue(threads), teller, cancel);
                if (parse.GetValue(json))
                {
                    terminal.Write(
                        new JsonObject
                        {
                            ["schema"] = "apparat/verify/1",
                            ["folder"] = name,
                            ["holds"] = found.Holds,
                            ["runs"] = found.Runs,
                            ["is_complete"] = found.IsComplete,
                            ["stated"] = found.Stated.ToString(),
                            ["played"] = found.Played.ToString(),
                            ["different"] = found.Count,
                            ["differences"] = JsonArrays.Of(found.Differences, d => d),
                            ["made_by"] = found.MadeBy,
                        }
                    );
                }
                else
                {
                    if (found is { Count: > 0, HasOtherResultsVersion: true })
                        terminal.Prose(
                            $"{name} was made by {found.MadeBy}, which simulates some things differently (see the changelog).\n"
                                + "The differences below do not mean that the folder is damaged. To check it number by number, use that version.\n\n"
                        );
                    foreach (var difference in found.Differences)
                        terminal.DataLine(difference);
                    if (found.Count > found.Differences.Length)
                        terminal.DataLine($"... and {found.Count - found.Differences.Length} more");
                    terminal.DataLine(
                        found.Holds
                            ? $"Apparat repeated {found.Runs} runs. The fingerprint {found.Played} and every number match {name}."
                            : $"Apparat repeated {found.Runs} runs and found {Writing.Count(found.Count, "difference")}."
                    );
                }
                if (found.MadeBy is { } other)
                    terminal.Say($"{name} was made by {other}; this is {ProgramVersion.Line}");
                if (!found.IsComplete)
                    return terminal.Stopped("Cancelled. Only the runs repeated until then were compared.");
                return found.Holds ? ExitCode.Done : ExitCode.Findings;
            }
        );
        return command;
    }
}
