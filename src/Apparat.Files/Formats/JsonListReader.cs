using System.Text.Json;

namespace Apparat.Files.Tables;

/// <summary>Reads each list in a JSON file as a sheet. The keys are the headings in line 1, and each entry is a further line.</summary>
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
            using var json = JsonDocument.Parse(text, new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip });
            var lists = ListsIn("", json.RootElement).ToList();
            var count = lists.Sum(list => (long)list.Entries.GetArrayLength());
            var sheets = lists
                .TakeWhile(_ => loader.Admits(file, count, 0))
                .Select(list => RawSheet.Of(file, list.Key, Rows(list.Entries, width => loader.Admits(file, 0, count * width))))
                .ToList();
            return loader.Diagnostics.HasErrors ? [] : sheets;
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

    private static bool IsList(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array
        && value.EnumerateArray().FirstOrDefault().ValueKind is JsonValueKind.Object or JsonValueKind.Array;

    private static IEnumerable<(string Key, JsonElement Entries)> ListsIn(string key, JsonElement value) =>
        IsList(value) ? [(key, value)]
        : value.ValueKind == JsonValueKind.Object ? value.EnumerateObject().SelectMany(field => ListsIn(Below(key, field), field.Value))
        : [];

    private static List<(int Line, string[] Cells)> Rows(JsonElement entries, Func<int, bool> admitsWidth)
    {
        var (headings, rows) = (new OrderedDictionary<string, int>(), new List<string[]>());
        foreach (var entry in entries.EnumerateArray())
        {
            rows.Add(entry.ValueKind == JsonValueKind.Array ? [.. entry.EnumerateArray().Select(Text)] : Cells(entry, headings));
            if (!admitsWidth(rows[^1].Length))
                return [];
        }
        if (headings.Count > 0)
            rows.Insert(0, [.. headings.Keys]);
        return [.. rows.Select((cells, at) => (at + 1, cells)).Where(row => row.cells.Any(cell => cell.Length > 0))];
    }

    private static string[] Cells(JsonElement entry, OrderedDictionary<string, int> headings)
    {
        var fields = Fields("", entry).ToList();
        fields.ForEach(field => headings.TryAdd(field.Key, headings.Count));
        var cells = Enumerable.Repeat("", headings.Count).ToArray();
        fields.ForEach(field => cells[headings[field.Key]] = field.Text);
        return cells;
    }

    private static IEnumerable<(string Key, string Text)> Fields(string key, JsonElement value) =>
        value.ValueKind == JsonValueKind.Object
            ? value.EnumerateObject().SelectMany(field => Fields(Below(key, field), field.Value))
            : [(key, Text(value))];

    private static string Below(string key, JsonProperty field) => CellText.Of($"{key} {field.Name}");

    private static string Text(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => string.Join("; ", value.EnumerateArray().Select(Text)),
            JsonValueKind.Object => string.Join(", ", Fields("", value).Select(field => field.Text)),
            _ => CellText.Of(value.ToString()),
        };
}
