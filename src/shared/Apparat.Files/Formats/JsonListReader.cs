using System.Text.Json;

namespace Apparat.Files;

/// <summary>Finds the lists in a JSON file, and reads each as a sheet.</summary>
internal static class JsonListReader
{
    public static bool IsJson(TableInputFile file, string text) =>
        file.HasEnding(".json")
        || (text.AsSpan().TrimStart() is ['[' or '{', .. var rest] && rest.TrimStart() is ['{' or '"', ..] or ['[', '"', ..]);

    /// <summary>None, with an error, if the text is no JSON or too large.</summary>
    public static List<RawSheet> Sheets(TableInputFile file, string text, TableLoader loader)
    {
        try
        {
            using var json = JsonDocument.Parse(
                AsOneValue(text),
                new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip }
            );
            var (lists, sheets) = (ListsIn("", json.RootElement, []).ToList(), new List<RawSheet>());
            var (rows, cells) = (lists.Sum(list => (long)list.Count), 0L);
            foreach (var list in lists.TakeWhile(_ => loader.Admits(file, rows, cells)))
            {
                sheets.Add(
                    RawSheet.Of(
                        file,
                        lists.Count > 1 ? list.Key : "",
                        list.Rows((count, width) => loader.Admits(file, count, cells + (count * width)))
                    )
                );
                cells += (long)sheets[^1].Rows.Count * sheets[^1].Width;
            }
            if (loader.Diagnostics.HasErrors)
                return [];
            return IsJsonLines(text) ? sheets.ConvertAll(sheet => WithLinesOfTheFile(sheet, text)) : sheets;
        }
        // The second is thrown for half of an escaped surrogate pair.
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            var line = (int)((e as JsonException)?.LineNumber ?? 0) + 1;
            loader.Diagnostics.Error(
                "APP887",
                new(file.Name, line, 1, 1),
                "This is not valid JSON.",
                repair: "Check its brackets, commas and quotation marks."
            );
            return [];
        }
    }

    // JSON Lines has an entry in each line, and nothing around them.
    private static bool IsJsonLines(string text) => text.Contains("}\n{", StringComparison.Ordinal) && text[0] == '{';

    private static string AsOneValue(string text) => IsJsonLines(text) ? $"[{text.Replace("}\n", "},\n")}]" : text;

    // The headings are the keys in line 1. Where an entry gives several rows, its line cannot tell them apart, and they stay numbered.
    private static RawSheet WithLinesOfTheFile(RawSheet sheet, string text)
    {
        List<int> lines = [1, .. text.Split('\n').Index().Where(line => line.Item.StartsWith('{')).Select(line => line.Index + 1)];
        return lines.Count == sheet.Rows.Count
            ? sheet with
            {
                Rows = [.. lines.Zip(sheet.Rows, (line, row) => (line, row.Cells))],
                Text = () => text,
            }
            : sheet;
    }

    // Rows without keys may have their headings beside them.
    private static IEnumerable<JsonList> ListsIn(string key, JsonElement value, string[] headings)
    {
        if (JsonList.IsOne(value))
            return [new(key, value, headings)];
        if (value.ValueKind != JsonValueKind.Object)
            return [];
        var fields = value
            .EnumerateObject()
            .ToLookup(field => field is { Name: "header" or "headers" or "columns" or "fields", Value.ValueKind: JsonValueKind.Array });
        headings = [.. fields[true].Take(1).SelectMany(field => field.Value.EnumerateArray()).Select(Heading)];
        return fields[false].SelectMany(field => ListsIn(JsonList.Below(key, field), field.Value, headings));
    }

    private static string Heading(JsonElement column) =>
        JsonList.Text(
            column.ValueKind == JsonValueKind.Object
            && (column.TryGetProperty("name", out var name) || column.TryGetProperty("id", out name))
                ? name
                : column
        );
}
