using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>Findings for scripts: one document for all charters, keys in snake_case, additions never break (schema apparat/lint/1).</summary>
internal static class JsonFindings
{
    public static string Render(
        IEnumerable<LintedCharter> charters,
        IReadOnlyCollection<UnreadCharter>? unread = null,
        List<(string File, string Reason)>? notChecked = null
    )
    {
        var all = new JsonObject { ["schema"] = "apparat/lint/1", ["charters"] = JsonArrays.Of(charters, Charter) };
        if (unread is { Count: > 0 })
            all["unread"] = JsonArrays.Of(unread, Unread);
        if (notChecked is { Count: > 0 })
            all["not_checked"] = JsonArrays.Of(notChecked, one => new JsonObject { ["file"] = one.File, ["reason"] = one.Reason });
        return JsonRenderer.Text(all);
    }

    private static JsonNode Unread(UnreadCharter bad) =>
        new JsonObject { ["file"] = bad.File, ["errors"] = JsonArrays.Of(bad.Errors, e => Message(bad.File, e)) };

    private static JsonNode Message(string file, Diagnostic said) =>
        new JsonObject
        {
            ["code"] = said.Code,
            ["message"] = said.Message,
            ["file"] = LintedCharter.FileOf(file, said.Span),
            ["line"] = said.Span.Line,
            ["column"] = said.Span.Column,
        };

    private static JsonNode Charter(LintedCharter c)
    {
        var charter = new JsonObject
        {
            ["file"] = c.File,
            ["name"] = c.Name,
            ["chain"] = ControlJson.Of(c.Review?.Chain ?? c.Chain),
            ["findings"] = JsonArrays.Of(c.Result.Findings.Where(f => !f.IsQuestion), f => Finding(c, f)),
            ["capture_cost"] = c.IsDocument ? null : Cost(c.Result.Cost),
            ["seats"] = c.IsDocument ? null : c.Result.Seats,
            ["chosen_in_the_end_by"] = c.IsDocument ? null : Choosers(c.Result),
            ["clauses"] = c.Result.Document.Clauses,
            ["clauses_read"] = c.Result.Document.Read,
            ["clauses_aside"] = c.Result.Document.Aside,
            ["coverage"] = c.Result.Coverage,
            ["not_played"] = NotPlayed.ToJson(c.NotPlayed),
            ["measures"] = Measures(c.Measures),
        };
        if (!c.Alerts.IsEmpty)
            charter.Insert(charter.IndexOf("findings"), "alerts", JsonArrays.Of(c.Alerts, alert => Message(c.File, alert)));
        if (!c.RulesOff.IsEmpty)
            charter["rules_off"] = JsonArrays.Of(c.RulesOff, r => JsonValue.Create(r));
        if (c.Review is { } review)
            charter["review"] = Review(c, review);
        return charter;
    }

    // A finding becomes a question as soon as its reading is in doubt, and a script must find the same fields in both.
    private static JsonObject Review(LintedCharter c, ByLawReview review)
    {
        var json = ReviewJson.Of(review);
        foreach (var (question, entry) in review.Questions.Zip(json["questions"]!.AsArray()))
        {
            foreach (var (name, value) in Finding(c, question.Findings[0]).AsObject())
                entry!.AsObject().TryAdd(name, value?.DeepClone());
        }
        return json;
    }

    private static JsonObject Choosers(LintResult result) =>
        new(
            result.Ultimate.Select(u =>
                KeyValuePair.Create<string, JsonNode?>(
                    u.Organ,
                    new JsonObject(u.Choosers.Select(x => KeyValuePair.Create<string, JsonNode?>(x.Chooser, Math.Round(x.Share, 12))))
                )
            )
        );

    private static JsonNode Cost(CaptureSets cost) =>
        new JsonObject
        {
            ["size"] = cost.Size,
            ["exact"] = cost.IsExact,
            ["at_least"] = cost.Size is null ? null : cost.AtLeast,
            ["sets"] = JsonArrays.Of(cost.Sets, set => new JsonObject(
                set.Select(x => KeyValuePair.Create<string, JsonNode?>(x.Class.Name, x.Seats))
            )),
        };

    private static JsonNode Finding(LintedCharter c, Finding f) =>
        new JsonObject
        {
            ["rule"] = f.Rule.Id,
            ["title"] = f.Rule.Title,
            ["category"] = f.Rule.Category.ToString().ToLowerInvariant(),
            ["severity"] = f.Severity.ToString().ToLowerInvariant(),
            ["message"] = f.Message,
            ["organs"] = JsonArrays.Of(f.Organs, o => JsonValue.Create(o)),
            ["evidence"] = JsonArrays.Of(f.Evidence, e => new JsonObject
            {
                ["name"] = e.Name,
                ["clause"] = e.Clause?.Text,
                ["text"] = e.Text,
                ["file"] = c.FileOf(e.Place),
                ["line"] = e.Place.Line,
                ["column"] = e.Place.Column,
            }),
            ["circles"] = JsonArrays.Of(f.Circles, circle => JsonArrays.Of(circle, i => JsonValue.Create(f.Evidence[i].Name))),
            ["notes"] = JsonArrays.Of(f.Notes, n => JsonValue.Create(n)),
            ["story"] = f.Story?.Text,
            ["attack"] = f.Story is { } story ? Attack(story) : null,
            ["cheapest_cut"] = f.Cure is { } cure ? JsonArrays.Of(cure.Strike) : null,
            ["measures"] = Measures(f.Measures),
            ["fingerprint"] = f.Fingerprint,
            ["accepted"] = c.Accepted.GetValueOrDefault(f.Fingerprint) is { } by
                ? new JsonObject
                {
                    ["reason"] = by.Reason,
                    ["owner"] = by.Owner,
                    ["expires"] = by.Expires?.ToString("yyyy-MM-dd", null),
                }
                : null,
            ["source"] = f.Rule.Source,
        };

    private static JsonNode Attack(AttackStory story) =>
        new JsonObject
        {
            ["attackers"] = story.Attackers,
            ["people"] = story.People.AtMeans,
            ["people_low"] = story.People.Low,
            ["people_high"] = story.People.High,
            ["aim"] = story.Aim,
            ["steps"] = JsonArrays.Of(story.Steps, s => new JsonObject
            {
                ["month"] = s.Month,
                ["by"] = story.Day(s)?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
                ["deed"] = s.Deed,
                ["provision"] = s.Provision,
            }),
            ["checks"] = JsonArrays.Of(story.Checks, c => JsonValue.Create(c)),
        };

    // What is not a number is left out: JSON has no infinity, and a missing measure is not 0.
    internal static JsonNode Measures(IEnumerable<KeyValuePair<string, double>> measures) =>
        new JsonObject(
            measures
                .Where(m => double.IsFinite(m.Value))
                .Select(m => KeyValuePair.Create<string, JsonNode?>(m.Key, Math.Round(m.Value, 12)))
        );
}
