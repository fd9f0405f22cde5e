using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Linting;

/// <summary>A baseline that cannot be used, with the place and what to do.</summary>
public sealed class BaselineException(string message) : Exception(message);

/// <summary>
/// Findings accepted for now, each with a reason, an owner and, if wanted, a last day. JSON: <c>{"schema": "apparat/baseline/1", "accepted":
/// [{"fingerprint": "..", "charter": "..", "rule": "CAP002", "reason": "..", "owner": "..", "expires": "2027-01-31"}]}</c>. Without a charter
/// an entry holds for every one.
/// </summary>
/// <param name="Entries">The entries in the order of the file.</param>
public sealed record Baseline(ImmutableArray<Accepted> Entries)
{
    /// <summary>Its schema.</summary>
    public const string Schema = "apparat/baseline/1";

    private const string NoOwner = "nobody yet";

    private static readonly Version ThisRelease = new(typeof(Baseline).Assembly.GetName().Version!.ToString(3));

    /// <summary>The release that wrote it; null up to 0.7.0.</summary>
    internal Version? Release { get; private init; }

    /// <summary>By the hash of each document, the rules and bodies of all that this release found in it, accepted or not.</summary>
    private ILookup<string, string[]> Documents { get; init; } = Array.Empty<string[]>().ToLookup(_ => "");

    /// <summary>Reads a baseline.</summary>
    /// <exception cref="BaselineException">It is no baseline, or an entry lacks its fingerprint, reason or owner.</exception>
    public static Baseline Read(string file, string text)
    {
        try
        {
            var options = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            if (
                JsonNode.Parse(text, null, options) is not JsonObject root
                || root["schema"]?.ToString() != Schema
                || root["accepted"] is not JsonArray accepted
            )
                throw new BaselineException(
                    $"{file} is not a baseline file: expected {{\"schema\": \"{Schema}\", \"accepted\": [...]}}. Make one: apparat lint FILE --write-baseline {file}"
                );
            return new Baseline([.. accepted.Select((node, i) => Entry(file, i + 1, node))])
            {
                Release = Version.TryParse(root["release"]?.ToString(), out var release) ? release : null,
                Documents = (root["documents"] as JsonArray ?? [])
                    .OfType<JsonObject>()
                    .ToLookup(one => $"{one["text"]}", one => (one["findings"] as JsonArray ?? []).Select(found => $"{found}").ToArray()),
            };
        }
        catch (JsonException e)
        {
            throw new BaselineException($"{file}:{e.LineNumber + 1}: this is not JSON: {e.Message}");
        }
    }

    /// <summary>A baseline of everything found, for its owners to fill in why and who: it is refused until they have.</summary>
    public static string Write(IEnumerable<LintedCharter> charters) => Write([.. charters], before: null);

    /// <summary>The same in place of another. If that names no release, what it lacks counts as new with this release, and needs no reason.</summary>
    internal static string Write(IReadOnlyList<LintedCharter> charters, Baseline? before)
    {
        var matchers = charters.Select(charter => (Charter: charter, Matcher: new AcceptedMatcher(charter))).ToList();
        var findings =
            from one in matchers
            let ever = one.Matcher.Match(before?.On(DateOnly.MinValue, one.Charter.Name) ?? [])
            from finding in one.Charter.Result.Findings
            let entry = one.Charter.Accepted.GetValueOrDefault(finding.Fingerprint) ?? ever.GetValueOrDefault(finding.Fingerprint)
            select (one.Charter.Name, finding, one.Matcher, By: entry ?? (before is { Release: null } ? SinceUpgrade(finding) : null));
        return new JsonObject
            {
                ["schema"] = Schema,
                ["release"] = $"{ThisRelease}",
                ["accepted"] = JsonFindings.Array(
                    findings.DistinctBy(one => (one.Name, one.finding.Fingerprint)),
                    one => ToJson(one.Name, one.finding, one.Matcher, one.By)
                ),
                ["documents"] = JsonFindings.Array(
                    matchers.Where(one => one.Matcher.Text is not null),
                    one =>
                        (JsonNode)
                            new JsonObject
                            {
                                ["charter"] = one.Charter.Name,
                                ["text"] = one.Matcher.Text,
                                ["findings"] = JsonFindings.Array(
                                    one.Charter.Result.Findings.Select(KindOf).Distinct(),
                                    kind => (JsonNode)kind
                                ),
                            }
                ),
            }.ToJsonString(JsonFindings.Written) + "\n";
    }

    /// <summary>What it accepts on a day, with what only a later release finds in a document that is unchanged.</summary>
    internal ImmutableDictionary<string, Accepted> For(LintedCharter charter, DateOnly day)
    {
        var matcher = new AcceptedMatcher(charter);
        var accepted = matcher.Match(On(day, charter.Name));
        if (!(Release < ThisRelease) || Documents[matcher.Text ?? ""].FirstOrDefault() is not { } known)
            return accepted;
        var later = charter.Result.Findings.Where(one => !known.Contains(KindOf(one)) && !accepted.ContainsKey(one.Fingerprint));
        return accepted.SetItems(later.Select(one => KeyValuePair.Create(one.Fingerprint, SinceUpgrade(one))));
    }

    /// <summary>Entries in force on a day for the charter of a title: two charters may have the same clause and the same finding.</summary>
    public ImmutableDictionary<string, Accepted> On(DateOnly day, string charter) =>
        Entries
            .Where(e => (e.Expires is null || e.Expires >= day) && (e.Charter.Length == 0 || e.Charter == charter))
            .DistinctBy(e => e.Fingerprint)
            .ToImmutableDictionary(e => e.Fingerprint);

    private static string KindOf(Finding finding) => finding.FingerprintWith([]);

    private static Accepted SinceUpgrade(Finding finding) =>
        new(finding.Fingerprint, finding.Rule.Id, $"New with Apparat {ThisRelease}, and not yet reviewed.", NoOwner, null)
        {
            IsOfLaterRelease = true,
        };

    private static JsonNode ToJson(string charter, Finding finding, AcceptedMatcher matcher, Accepted? by) =>
        new JsonObject
        {
            ["fingerprint"] = finding.Fingerprint,
            ["subject"] = matcher.SubjectOf(finding),
            ["wording"] = matcher.WordingOf(finding),
            ["charter"] = charter,
            ["rule"] = finding.Rule.Id,
            ["finding"] = finding.Message,
            ["reason"] = by?.Reason ?? "",
            ["owner"] = by?.Owner ?? "",
            ["expires"] = by?.Expires?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        };

    private static Accepted Entry(string file, int number, JsonNode? node)
    {
        var day = Text("expires");
        var expires = DateOnly.MinValue;
        if (day.Length > 0 && !DateOnly.TryParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out expires))
            throw new BaselineException($"{file}: entry {number} expires on \"{day}\"; write yyyy-mm-dd.");
        return new Accepted(Needed("fingerprint"), Text("rule"), Needed("reason"), Needed("owner"), day.Length > 0 ? expires : null)
        {
            Charter = Text("charter"),
            Subject = Text("subject"),
            Wording = Text("wording"),
        };

        string Text(string key) => (node as JsonObject)?[key]?.ToString() ?? "";

        string Needed(string key) =>
            Text(key) is { Length: > 0 } text
                ? text
                : throw new BaselineException(
                    $"{file}: entry {number} ({Text("rule")}) has no {key}. Each accepted finding needs a fingerprint, a reason and an owner."
                );
    }
}
