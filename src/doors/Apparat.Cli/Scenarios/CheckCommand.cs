using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat check</c>: reports every mistake in a scenario's files, and solves a case's chapters.</summary>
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
            "Check a scenario file: list every mistake with its place and how to fix it, then show which outcomes really happened. For a file of chapters, try every way to play them."
        )
        {
            file,
            json,
            asOf,
        };
        command.SetAction(
            (parse, cancel) =>
                Task.FromResult(Check(parse.GetValue(file)!, parse.GetValue(json), SharedOptions.Day(parse.GetValue(asOf)), cancel))
        );
        return command;
    }

    private int Check(string name, bool json, DateOnly? asOf, CancellationToken cancel)
    {
        var chapters = NamedChapters.Find(name);
        var result = chapters is null || NamedChapters.HasScenario(name) ? Apparat.Check.Run(name, asOf) : null;
        List<(ReadResult Read, Diagnostic Diagnostic)> all =
        [
            .. result?.Read.Diagnostics.Concat(result.Hindsight).Concat(result.Notes).Select(d => (result.Read, d)) ?? [],
            .. chapters?.Read.Diagnostics.Select(d => (chapters.Read, d)) ?? [],
        ];
        var solution = chapters?.Game is { } game ? HallSolution.Of(game, cancel) : null;
        if (json)
        {
            terminal.Write(
                new JsonObject
                {
                    ["schema"] = "apparat/check/1",
                    ["scenario"] = result?.Read.Scenario?.Name,
                    ["is_usable"] = result is not { Read.IsUsable: false } && chapters is not { Game: null },
                    ["diagnostics"] = JsonArrays.Of(all, one => Terminal.ToJson(one.Read, one.Diagnostic)),
                    ["record"] = JsonArrays.Of(result?.Verdicts ?? [], v => new JsonObject
                    {
                        ["outcome"] = v.Outcome,
                        ["person"] = v.Person,
                        ["holds"] = v.Holds,
                    }),
                    ["headline_holds"] = result?.HeadlineHolds,
                    ["not_played"] = result?.Read.Scenario is { } read ? NotPlayed.ToJson(NotPlayed.In(read)) : [],
                    ["game"] = solution is null ? null : HallSolutionOutput.ToJson(solution),
                }
            );
        }
        else
        {
            foreach (var (read, diagnostic) in all)
                terminal.Say(read, [diagnostic]);
            if (result?.Read.Scenario is { } s)
                Summarise(s, result);
            foreach (var line in solution is null ? [] : HallSolutionOutput.Lines(solution))
                terminal.DataLine(line);
            terminal.DataLine(
                $"{Numbered(Count(Severity.Error), "error")}, {Numbered(Count(Severity.Warning), "warning")}, {Numbered(Count(Severity.Note), "note")}"
            );
        }
        return Count(Severity.Error) > 0 ? ExitCode.BadInput
            : result is { HasFindings: true } ? ExitCode.Findings
            : ExitCode.Done;

        int Count(Severity severity) => all.Count(one => one.Diagnostic.Severity == severity);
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
