using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat check</c>: reads a scenario and reports every mistake in its files.</summary>
internal sealed class CheckCommand(Terminal terminal)
{
    public const string Name = "check";

    public Command Make()
    {
        var file = SharedOptions.Scenario();
        var json = SharedOptions.Json();
        var asOf = SharedOptions.Text(
            "--as-of",
            "DAY",
            "Mark everything that nobody could have known on this day (yyyy-mm-dd), or that was derived from the outcome."
        );
        var command = new Command(
            Name,
            "Check a scenario file: list every mistake with its place and how to fix it, then show which outcomes really happened."
        )
        {
            file,
            json,
            asOf,
        };
        command.SetAction(parse => Check(parse.GetValue(file)!, parse.GetValue(json), SharedOptions.Day(parse.GetValue(asOf))));
        return command;
    }

    private int Check(string name, bool json, DateOnly? asOf)
    {
        var result = Apparat.Check.Run(name, asOf);
        var all = result.Read.Diagnostics.Concat(result.Hindsight).Concat(result.Notes).ToList();
        var errors = all.Count(d => d.Severity == Severity.Error);
        if (json)
        {
            terminal.Write(
                new JsonObject
                {
                    ["schema"] = "apparat/check/1",
                    ["scenario"] = result.Read.Scenario?.Name,
                    ["is_usable"] = result.Read.IsUsable,
                    ["diagnostics"] = JsonArrays.Of(all, d => Terminal.ToJson(result.Read, d)),
                    ["record"] = JsonArrays.Of(result.Verdicts, v => new JsonObject
                    {
                        ["outcome"] = v.Outcome,
                        ["person"] = v.Person,
                        ["holds"] = v.Holds,
                    }),
                    ["headline_holds"] = result.HeadlineHolds,
                    ["not_played"] = result.Read.Scenario is { } read ? NotPlayed.ToJson(NotPlayed.In(read)) : [],
                }
            );
        }
        else
        {
            terminal.Say(result.Read, all);
            if (result.Read.Scenario is { } s)
                Summarise(s, result);
            var (warnings, notes) = (all.Count(d => d.Severity == Severity.Warning), all.Count(d => d.Severity == Severity.Note));
            terminal.DataLine($"{Numbered(errors, "error")}, {Numbered(warnings, "warning")}, {Numbered(notes, "note")}");
        }
        return errors > 0 ? ExitCode.BadInput
            : result.HasFindings ? ExitCode.Findings
            : ExitCode.Done;
    }

    private void Summarise(Scenario s, CheckResult result)
    {
        terminal.DataLine(s.Name);
        terminal.DataLine(
            $"  {s.Charter.Organs.Length} bodies and offices, {s.Charter.Clauses.Length} clauses, {s.Cast.People.Length} people and {s.Cast.Cadres} other eligible people, {s.Events.Length} events, {s.Parameters.Count()} parameters, {s.Calendar.Turns} {(s.Calendar.Step.IsEven ? $"{s.Calendar.Step.Unit}s" : $"time steps by the {s.Calendar.Step.Name}")}"
        );
        terminal.DataLine($"  {s.Charter.Coverage}");
        foreach (var idle in s.Events.Where(e => e.Happening.WhyWithoutEffect(s) is not null))
            terminal.DataLine($"  without effect: {idle.Name}. {idle.Happening.WhyWithoutEffect(s)}");
        foreach (var outcome in result.Verdicts.GroupBy(v => v.Outcome))
        {
            var holds = outcome.Where(v => v.Holds).Select(v => v.Person).ToList();
            terminal.DataLine(
                $"  what really happened by {s.Calendar.Until:yyyy-MM-dd}: {outcome.Key}(X) is true of {(holds.Count == 0 ? "nobody" : string.Join(", ", holds))}"
            );
        }
        if (result.HeadlineHolds == false)
            terminal.DataLine(
                "  The question asks about something that did not happen: according to the record, the main outcome is not true."
            );
    }

    private static string Numbered(int count, string what) => $"{count} {what}{(count == 1 ? "" : "s")}";
}
