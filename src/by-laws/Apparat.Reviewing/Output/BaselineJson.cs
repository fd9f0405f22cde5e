using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>The stored form of a baseline. It names each document as seen from its own folder, so it can be used from any other.</summary>
/// <param name="file">Where the baseline is stored.</param>
internal sealed class BaselineJson(string file)
{
    private const string DayFormat = "yyyy-MM-dd";

    private static readonly JsonDocumentOptions HandEdited = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    private string Folder => Path.GetFullPath(Path.GetDirectoryName(file) is [_, ..] folder ? folder : ".");

    /// <summary>Reads a baseline, even one that lacks reasons and owners.</summary>
    /// <exception cref="BaselineException">It is no baseline.</exception>
    public Baseline Read(string text)
    {
        if (Parse(text) is not JsonObject root || TextOf(root, "schema") != Baseline.Schema || root["accepted"] is not JsonArray accepted)
            throw new BaselineException(
                $"{file} is not a baseline file: expected {{\"schema\": \"{Baseline.Schema}\", \"accepted\": [...]}}. Make one: apparat lint FILE --write-baseline {file}"
            );
        var release = ReleaseOf(root);
        return new([.. accepted.Select((node, index) => ReadEntry(node, index + 1))])
        {
            Release = release,
            Documents = [.. (root["documents"] as JsonArray ?? []).OfType<JsonObject>().Select(node => ReadDocument(node, release))],
        };
    }

    public string Write(Baseline baseline) =>
        JsonRenderer.Text(
            new JsonObject
            {
                ["schema"] = Baseline.Schema,
                ["release"] = baseline.Release?.ToString(),
                ["accepted"] = JsonArrays.Of(baseline.Entries, WriteEntry),
                ["documents"] = JsonArrays.Of(baseline.Documents, document => WriteDocument(document, baseline.Release)),
            }
        );

    private JsonNode? Parse(string text)
    {
        try
        {
            return JsonNode.Parse(text, null, HandEdited);
        }
        catch (JsonException e)
        {
            throw new BaselineException($"{file}:{e.LineNumber + 1}: this is not JSON: {e.Message}");
        }
    }

    private Accepted ReadEntry(JsonNode? node, int number) =>
        new(TextOf(node, "fingerprint"), TextOf(node, "rule"), TextOf(node, "reason"), TextOf(node, "owner"), ReadExpiry(node, number))
        {
            Charter = TextOf(node, "charter"),
            File = ReadPath(node),
            Statement = TextOf(node, "finding"),
            Subject = TextOf(node, "subject"),
            Wording = TextOf(node, "wording"),
        };

    private DateOnly? ReadExpiry(JsonNode? node, int number)
    {
        if (TextOf(node, "expires") is not [_, ..] day)
            return null;
        return DateOnly.TryParseExact(day, DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var expires)
            ? expires
            : throw new BaselineException($"{file}: entry {number} expires on \"{day}\"; write yyyy-mm-dd.");
    }

    private BaselineDocument ReadDocument(JsonObject node, Version? releaseOfFile) =>
        new(
            TextOf(node, "charter"),
            ReadPath(node),
            TextOf(node, "text"),
            [.. (node["findings"] as JsonArray ?? []).Select(kind => $"{kind}")],
            ReleaseOf(node) ?? releaseOfFile
        );

    private JsonNode WriteEntry(Accepted entry) =>
        new JsonObject
        {
            ["fingerprint"] = entry.Fingerprint,
            ["subject"] = NullIfEmpty(entry.Subject),
            ["wording"] = NullIfEmpty(entry.Wording),
            ["charter"] = entry.Charter,
            ["file"] = WritePath(entry.File),
            ["rule"] = entry.Rule,
            ["finding"] = entry.Statement,
            ["reason"] = entry.Reason,
            ["owner"] = entry.Owner,
            ["expires"] = entry.Expires?.ToString(DayFormat, CultureInfo.InvariantCulture),
        };

    private JsonNode WriteDocument(BaselineDocument document, Version? releaseOfFile)
    {
        var node = new JsonObject
        {
            ["charter"] = document.Title,
            ["file"] = WritePath(document.File),
            ["text"] = document.Text,
            ["findings"] = JsonArrays.Of(document.Kinds),
        };
        if (document.Release != releaseOfFile)
            node["release"] = document.Release?.ToString();
        return node;
    }

    private string ReadPath(JsonNode? node) =>
        TextOf(node, "file") is [_, ..] stored && !stored.Contains('\0') ? Relative(".", Path.Combine(Folder, stored)) : "";

    private string? WritePath(string document) => document.Length == 0 ? null : Relative(Folder, document);

    private static string Relative(string folder, string path) => Path.GetRelativePath(folder, path).Replace('\\', '/');

    private static Version? ReleaseOf(JsonNode node) => Version.TryParse(TextOf(node, "release"), out var release) ? release : null;

    private static string TextOf(JsonNode? node, string key) => (node as JsonObject)?[key]?.ToString() ?? "";

    private static string? NullIfEmpty(string text) => text.Length == 0 ? null : text;
}
