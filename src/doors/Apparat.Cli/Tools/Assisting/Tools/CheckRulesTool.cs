using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>check_rules</c>: an assistant's scenario, read back, held against the document and linted.</summary>
internal sealed class CheckRulesTool
{
    private const int MostListed = 10;

    private bool _hasTaught;

    public static string Grammar =>
        AssistantServer.Text("grammar.md")
        + string.Concat(
            from page in Words.All
            where page is { Family: "Selection" or "Powers" or "Limits" or "Tails", Example: not null }
            group page.Example by page.IsTail into examples
            select $"\n## {(examples.Key ? "Conditions, after a sentence" : "Sentences")}\n\n{string.Join('\n', examples)}\n"
        );

    /// <summary>Reads the changes of a call, and turns their mistakes into an error.</summary>
    public static T Read<T>(ToolArguments call, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (ScenarioException e)
        {
            throw call.Wrong("changes", string.Join(' ', e.Result.Diagnostics.Take(MostListed).Select(Say)));
        }
    }

    public JsonObject Run(QuotableDocument document, ToolArguments call, ToolCallProgress work)
    {
        work.Report(0);
        // Read from text, a scenario can open no file.
        var read = new ScenarioReader(Words.Lexicon).ReadText(call.Text("scenario")!);
        if (read.Scenario is not { } scenario)
            throw call.Wrong(
                "scenario",
                "it has errors. Mend these lines, and call again.",
                new()
                {
                    ["errors"] = JsonArrays.Of(read.Diagnostics.Where(d => d.Severity == Severity.Error).Take(MostListed), d =>
                        $"Line {d.Span.Line}: {Say(d)}"
                    ),
                    ["grammar"] = Interlocked.Exchange(ref _hasTaught, true) ? null : Grammar,
                }
            );
        var clauses = ReadBack.Of(scenario).Where(clause => clause.DefaultOf is null).ToList();
        document.Require(
            clauses.Where(clause => clause.Says is not null).Select(clause => ($"\"says\" of clause {clause.Id}", clause.Says!))
        );
        var quoted = clauses.ToDictionary(clause => clause.Id, clause => clause.Says is { } says ? document.Find(says) : null);
        var findings = Lint.Run(scenario, work.Cancel).Findings;
        var result = new JsonObject();
        if (call.Texts("changes") is [_, ..] changes)
        {
            var change = Read(call, () => ScenarioFile.Change(scenario, changes, [])!);
            var after = Lint.Run(change.Apply(scenario), work.Cancel).Findings;
            result["changes_understood_as"] = change.InWords(scenario);
            result["answer"] = $"There are {findings.Length} findings before the changes, and {after.Length} after them.";
            result["findings_added"] = Show(after.ExceptBy(findings.Select(KeyOf), KeyOf));
            result["findings_removed"] = Show(findings.ExceptBy(after.Select(KeyOf), KeyOf));
        }
        else
        {
            result["answer"] =
                $"Findings: {findings.Length}{(findings.Length > MostListed ? $", of which the {MostListed} gravest are shown" : "")}. They follow from your scenario: check each against the document.";
            result["findings"] = Show(findings);
        }
        result["read_back"] = JsonArrays.Of(clauses.Where(clause => !clause.Sentences.IsEmpty), clause =>
            Show(clause, quoted[clause.Id], document)
        );
        result["clauses_not_used"] = JsonArrays.Of(clauses.Where(clause => clause.Sentences.IsEmpty), clause => clause.Id);
        result["assumed"] = JsonArrays.Of(Assumed(scenario));
        var used = clauses.Where(clause => !clause.Sentences.IsEmpty).Select(clause => quoted[clause.Id]);
        (result["unread"], result["first_unread"]) = QuotationCoverage.Of(document, used);
        result["caveat"] = document.Caveat;
        return result;
    }

    private static string Say(Diagnostic error) =>
        $"{error.Message}{(error.Expected is null ? "" : $" Expected: {error.Expected.TrimEnd('.')}.")} {error.Repair}".TrimEnd();

    private static string KeyOf(Finding finding) => $"{finding.Rule.Id} {finding.Message}";

    private static JsonArray Show(IEnumerable<Finding> findings) =>
        JsonArrays.Of(
            findings
                .OrderBy(finding =>
                    finding.Severity switch
                    {
                        Severity.Error => 0,
                        Severity.Warning => 1,
                        _ => 2,
                    }
                )
                .Take(MostListed),
            finding => new JsonObject
            {
                ["rule"] = finding.Rule.Id,
                ["severity"] = finding.Severity.ToString().ToLowerInvariant(),
                ["finding"] = $"{finding.Message}.",
                ["measured"] = finding.Measured,
                ["clauses"] = string.Join(", ", finding.Evidence.Select(evidence => evidence.Clause?.Text).OfType<string>().Distinct()),
            }
        );

    private static JsonObject Show(ReadClause clause, FoundQuotation? quotation, QuotableDocument document)
    {
        var means = string.Join("; ", clause.Sentences.Select(sentence => sentence.Canonical));
        var figures = quotation is null ? [] : UnsupportedFigureFinder.Unsupported(means, [quotation], [], document);
        return new()
        {
            ["id"] = clause.Id,
            ["understood_as"] = string.Join(' ', clause.Sentences.Select(sentence => sentence.English)),
            ["assistants_reading"] =
                quotation is null ? "It has no \"says\", so nothing was checked."
                : figures is [_, ..] ? $"The quotation does not say {string.Join(" or ", figures.Select(figure => means[figure]))}."
                : quotation.Doubt,
        };
    }

    private static IEnumerable<string> Assumed(Scenario scenario)
    {
        var bodies = scenario.Charter.Organs;
        foreach (var body in bodies.Where(body => body.Count is not null))
            yield return body.Turnout is { } turnout
                ? $"The turnout of {body.Name} is your assumption: {turnout.Prior.Notation}."
                : $"All of {body.Name} come and vote, since it has no turnout.";
        if (bodies.Any(body => body.Count is null && body.Turnover is null))
            yield return Invariant(
                $"Where a body has no turnover, {100 * Lint.Context(scenario).UsualTurnover:0.#}% of its seats fall vacant each month."
            );
        yield return "Sizes, terms and meetings under \"bodies\" are yours, and were not checked.";
    }
}
