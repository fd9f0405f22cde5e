using System.CommandLine.Parsing;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat read</c>: a charter read back in the English of by-laws.</summary>
internal sealed class ReadCommand(Terminal terminal)
{
    public Command Make()
    {
        var file = new ScenarioOrByLawsArgument(terminal);
        var json = SharedOptions.Json();
        var command = new Command(
            "read",
            "Show how Apparat understood a scenario, clause by clause, in by-law English. For by-laws, show their page of rules."
        )
        {
            json,
        };
        file.AddTo(command);
        command.SetAction(
            (parse, cancel) =>
                file.NamesByLaws(parse) ? ShowRules(parse, cancel) : Task.FromResult(Run(file.LoadScenario(parse), parse.GetValue(json)))
        );
        return command;
    }

    private Task<int> ShowRules(ParseResult parse, CancellationToken cancel)
    {
        var typed = parse.Tokens.Where(token => token.Type != TokenType.Command).Select(token => token.Value);
        return new CommandLineRunner(terminal).Run(["rules", "--no-questions", .. typed], cancel);
    }

    private int Run(Scenario scenario, bool json)
    {
        var clauses = ReadBack.Of(scenario);
        if (json)
        {
            terminal.Write(
                new JsonObject
                {
                    ["schema"] = "apparat/read/1",
                    ["scenario"] = scenario.Name,
                    ["coverage"] = ToJson(scenario.Charter.Coverage),
                    ["clauses"] = JsonArrays.Of(clauses, ToJson),
                }
            );
            return ExitCode.Done;
        }
        Write("", Opening(scenario.Charter.Coverage));
        terminal.DataLine();
        var width = clauses.IsEmpty ? 0 : clauses.SelectMany(c => c.Sentences.Select(s => s.Name.Length).Append(c.Id.Length)).Max() + 2;
        foreach (var clause in clauses)
        {
            foreach (var (id, _, english) in clause.Sentences)
                Write(id.PadRight(width), clause.DefaultOf is { } law ? $"{english} ({law})" : english);
            // Only the document's own words stand in quotation marks.
            if (
                (
                    clause.Says is { } says ? $"\"{says}\""
                    : clause.Gist is { } gist ? $"Gist of the source: {gist}"
                    : null
                ) is
                { } words
            )
                Write((clause.Sentences.IsEmpty ? clause.Id : "").PadRight(width), words);
        }
        terminal.DataLine("Not legal advice.");
        return ExitCode.Done;
    }

    private static string Opening(Coverage coverage)
    {
        if (coverage.Clauses == 0)
            return "These rules have no clauses.";
        if (coverage.Read == coverage.Clauses)
            return $"Apparat read {(coverage.Read == 1 ? "the only clause" : $"all {coverage.Read} clauses")}. This is what it understood.";
        List<string> rest = [];
        if (coverage.Aside > 0)
            rest.Add($"set {coverage.Aside} aside");
        if (coverage.Open > 0)
            rest.Add($"could not understand {coverage.Open}");
        return $"Apparat read {coverage.Read} of {Writing.Count(coverage.Clauses, "clause")}. It {Writing.List(rest)}, so it may miss weak points there.";
    }

    private static JsonObject ToJson(Coverage coverage) =>
        new()
        {
            ["read"] = coverage.Read,
            ["aside"] = coverage.Aside,
            ["open"] = coverage.Open,
            ["clauses"] = coverage.Clauses,
        };

    private static JsonObject ToJson(ReadClause clause) =>
        new()
        {
            ["id"] = clause.Id,
            ["says"] = clause.Says,
            ["gist"] = clause.Gist,
            ["default_of"] = clause.DefaultOf,
            ["sentences"] = JsonArrays.Of(clause.Sentences, s => new JsonObject
            {
                ["name"] = s.Name,
                ["canonical"] = s.Canonical,
                ["english"] = s.English,
            }),
        };

    private void Write(string name, string text)
    {
        foreach (var line in Writing.Lines(text, terminal.Fit(110) - name.Length))
        {
            terminal.DataLine($"{name}{line}");
            name = new string(' ', name.Length);
        }
    }
}
