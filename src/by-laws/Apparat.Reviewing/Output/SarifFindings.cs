using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>
/// Findings in the Static Analysis Results Interchange Format 2.1.0 (OASIS 2020): relative URIs, fingerprints free of line numbers, the
/// clause as logical location, the selection loop as a code flow, the clauses to remove as a fix, accepted findings as suppressions.
/// </summary>
internal static class SarifFindings
{
    private const int MostResults = 5_000;
    private const int MostFlows = 10;
    private const int MostBytes = 10_000_000;

    /// <summary>One run over all charters.</summary>
    /// <param name="version">The program's version, three numbers.</param>
    /// <param name="unread">What could not be read: its errors are results, and the run was then no success.</param>
    public static string Render(IReadOnlyList<LintedCharter> charters, string version, IReadOnlyList<UnreadCharter>? unread = null)
    {
        unread ??= [];
        // The gravest stay if there are more than those who read SARIF take.
        var findings = charters.SelectMany(c => c.Result.Findings.Select(f => (Charter: c, Finding: f))).ToList();
        var gravest = findings.Select((x, i) => (x.Finding.Severity, i)).OrderByDescending(x => x.Severity).Select(x => x.i).ToList();
        for (var most = MostResults; ; most /= 2)
        {
            var kept = gravest.Take(most).Order().Select(i => findings[i]).ToList();
            var text = Render(charters, version, unread, kept, findings.Count - kept.Count);
            if (Encoding.UTF8.GetByteCount(text) <= MostBytes || most == 1)
                return text;
        }
    }

    private static string Render(
        IReadOnlyList<LintedCharter> charters,
        string version,
        IReadOnlyList<UnreadCharter> unread,
        IReadOnlyList<(LintedCharter Charter, Finding Finding)> kept,
        int leftOut
    )
    {
        var rules = CharterLinter.Rules;
        var results = unread
            .SelectMany(u => u.Errors.Select(e => Message(u.File, e)))
            .Concat(charters.SelectMany(c => c.Alerts.Select(alert => Message(c.File, alert))))
            .Concat(kept.Select(x => Result(x.Charter, x.Finding, rules)))
            .ToList();
        // The format requires suppressions on all results of a run or on none (section 3.27.23).
        if (results.Exists(r => r["suppressions"] is not null))
            results.ForEach(r => r["suppressions"] ??= new JsonArray());
        var run = new JsonObject
        {
            ["tool"] = new JsonObject
            {
                ["driver"] = new JsonObject
                {
                    ["name"] = "Apparat",
                    ["semanticVersion"] = version,
                    ["rules"] = JsonArrays.Of(rules, Rule),
                },
            },
            ["columnKind"] = "utf16CodeUnits",
            ["originalUriBaseIds"] = new JsonObject
            {
                ["%SRCROOT%"] = new JsonObject
                {
                    ["description"] = Text("The top of the repository, or the folder the program was started in if there is none."),
                },
            },
            ["artifacts"] = JsonArrays.Of(charters.Select(c => c.File).Concat(unread.Select(u => u.File)).Distinct(), file => new JsonObject
            {
                ["location"] = Uri(file),
                ["roles"] = new JsonArray("analysisTarget"),
            }),
            ["results"] = JsonArrays.Of(results, r => r),
        };
        var notices = unread.Select(u => Notice("error", $"{u.File} could not be read.")).ToList();
        if (leftOut > 0)
            notices.Add(Notice("warning", $"{leftOut} findings more are left out here."));
        if (notices.Count > 0)
            run["invocations"] = new JsonArray(
                new JsonObject { ["executionSuccessful"] = unread.Count == 0, ["toolExecutionNotifications"] = new JsonArray([.. notices]) }
            );
        var root = new JsonObject
        {
            ["$schema"] = "https://json.schemastore.org/sarif-2.1.0.json",
            ["version"] = "2.1.0",
            ["runs"] = new JsonArray(run),
        };
        return JsonRenderer.Text(root);
    }

    private static JsonNode Rule(LintRule rule)
    {
        var page = RulePage.Of(rule);
        return new JsonObject
        {
            ["id"] = rule.Id,
            ["name"] = rule.GetType().Name,
            ["shortDescription"] = Text(Sentence(rule.Title)),
            ["fullDescription"] = Text(page.Why),
            ["help"] = new JsonObject { ["text"] = page.Text, ["markdown"] = page.Markdown },
            ["defaultConfiguration"] = new JsonObject { ["level"] = Level(rule.Severity) },
            ["properties"] = new JsonObject
            {
                ["tags"] = new JsonArray(rule.Category.ToString().ToLowerInvariant()),
                ["source"] = rule.Source,
            },
        };
    }

    private static JsonNode Notice(string level, string text) => new JsonObject { ["level"] = level, ["message"] = Text(text) };

    private static JsonNode Message(string file, Diagnostic said) =>
        new JsonObject
        {
            ["ruleId"] = said.Code,
            ["level"] = Level(said.Severity),
            ["message"] = Text(said.Message),
            ["locations"] = new JsonArray(
                new JsonObject { ["physicalLocation"] = Physical(LintedCharter.FileOf(file, said.Span), said.Span) }
            ),
        };

    private static JsonNode Result(LintedCharter charter, Finding finding, ImmutableArray<LintRule> rules)
    {
        var places = finding.Evidence.Where(e => e.Place.Line > 0).OrderBy(e => e.Place != finding.Cause).ToList();
        var result = new JsonObject
        {
            ["ruleId"] = finding.Rule.Id,
            ["ruleIndex"] = rules.IndexOf(finding.Rule),
            ["level"] = Level(finding.Severity),
            ["message"] = Text(finding.ReviewSentence is null ? InTheLintersWords(finding) : finding.StatementWithFix),
            // What a change inserts is written nowhere, but a result without a place is refused by those who read SARIF.
            ["locations"] = JsonArrays.Of(places.DefaultIfEmpty(finding.Evidence[0]).Take(1), e => Location(charter, e, null)),
            ["partialFingerprints"] = new JsonObject { ["apparatFinding/v1"] = finding.Fingerprint },
        };
        if (places.Count > 1)
            result["relatedLocations"] = JsonArrays.Of(places.Skip(1), e => Location(charter, e, e.Text));
        if (!finding.Circles.IsEmpty && places.Count == finding.Evidence.Length)
            result["codeFlows"] = JsonArrays.Of(finding.Circles.Take(MostFlows), circle => Flow(charter, finding, circle));
        if (finding is { ReviewSentence: null, Cure: { } cure } && Fix(charter, cure, finding) is { } fix)
            result["fixes"] = new JsonArray(fix);
        if (charter.Accepted.GetValueOrDefault(finding.Fingerprint) is { } by)
        {
            result["suppressions"] = new JsonArray(
                new JsonObject
                {
                    ["kind"] = "external",
                    ["status"] = "accepted",
                    ["justification"] = $"{by.Reason} ({by.Owner})",
                }
            );
        }
        var measures = finding.Measures.Where(m => double.IsFinite(m.Value)).ToList();
        if (measures.Count > 0)
            result["properties"] = new JsonObject(
                measures.Select(m => KeyValuePair.Create<string, JsonNode?>(m.Key, Math.Round(m.Value, 12)))
            );
        if (finding.IsQuestion)
            (result["properties"] ??= new JsonObject())["question"] = true;
        return result;
    }

    private static string InTheLintersWords(Finding finding) =>
        string.Join(
            ' ',
            [
                Writing.Capital(finding.Sentence),
                .. finding.Measured.Length > 0 ? new[] { Sentence(finding.Measured) } : [],
                .. finding.Notes,
                .. finding.Story is { } story ? new[] { story.Text } : [],
            ]
        );

    private static JsonNode Flow(LintedCharter charter, Finding finding, ImmutableArray<int> circle) =>
        new JsonObject
        {
            ["message"] = Text($"The circle {string.Join(", ", circle.Select(i => finding.Evidence[i].Name))}."),
            ["threadFlows"] = new JsonArray(
                new JsonObject
                {
                    ["locations"] = JsonArrays.Of(circle, i => new JsonObject
                    {
                        ["location"] = Location(charter, finding.Evidence[i], finding.Evidence[i].Text),
                    }),
                }
            ),
        };

    private static JsonNode Location(LintedCharter charter, Evidence e, string? message)
    {
        var location = new JsonObject
        {
            ["physicalLocation"] = Physical(charter.FileOf(e.Place), e.Place),
            ["logicalLocations"] = new JsonArray(
                new JsonObject { ["fullyQualifiedName"] = e.Name, ["kind"] = e.Clause is null ? "organ" : "clause" }
            ),
        };
        if (message is not null)
            location["message"] = Text(message);
        return location;
    }

    private static JsonNode Physical(string file, SourceSpan place) =>
        new JsonObject { ["artifactLocation"] = Uri(file), ["region"] = Region(place) };

    // A place without a line is the file: its first line stands for it.
    private static JsonNode Region(SourceSpan place) =>
        place.Line < 1
            ? new JsonObject { ["startLine"] = 1 }
            : new JsonObject
            {
                ["startLine"] = place.Line,
                ["startColumn"] = Math.Max(1, place.Column),
                ["endColumn"] = Math.Max(1, place.Column) + Math.Max(1, place.Length),
            };

    // Only whole clauses that have their lines to themselves can be struck by deleting text.
    private static JsonNode? Fix(LintedCharter charter, Strikeout cure, Finding finding)
    {
        var changes = new List<JsonNode>();
        foreach (var name in cure.Strike)
        {
            var e = finding.Evidence.FirstOrDefault(x => x.Name == name);
            if (e?.Clause?.Text != name || ClauseLineFinder.Of(e.Place, charter.Lines) is not { } lines)
                return null;
            changes.Add(
                new JsonObject
                {
                    ["artifactLocation"] = Uri(charter.FileOf(e.Place)),
                    ["replacements"] = new JsonArray(
                        new JsonObject
                        {
                            ["deletedRegion"] = new JsonObject
                            {
                                ["startLine"] = lines.First,
                                ["startColumn"] = 1,
                                ["endLine"] = lines.Last + 1,
                                ["endColumn"] = 1,
                            },
                        }
                    ),
                }
            );
        }
        return new JsonObject { ["description"] = Text(cure.Effect), ["artifactChanges"] = new JsonArray([.. changes]) };
    }

    private static JsonNode Uri(string file) =>
        new JsonObject { ["uri"] = string.Join('/', file.Split('/').Select(System.Uri.EscapeDataString)), ["uriBaseId"] = "%SRCROOT%" };

    private static JsonNode Text(string text) => new JsonObject { ["text"] = text };

    private static string Sentence(string text) => $"{Writing.Capital(text).TrimEnd('.')}.";

    private static string Level(Severity severity) => severity.ToString().ToLowerInvariant();
}
