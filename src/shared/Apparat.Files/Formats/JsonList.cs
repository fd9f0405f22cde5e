using System.Text.Json;

namespace Apparat.Files;

/// <summary>One list of a JSON file. Its keys become the headings in line 1, and each entry a further line.</summary>
/// <param name="Key">Where it stands in the file.</param>
/// <param name="Entries">An array, or an object that has an entry under each key.</param>
/// <param name="Headings">For entries that have no keys; may be empty.</param>
internal sealed record JsonList(string Key, JsonElement Entries, string[] Headings)
{
    public int Count => Entries.ValueKind == JsonValueKind.Array ? Entries.GetArrayLength() : Entries.GetPropertyCount();

    public static bool IsOne(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => value.EnumerateArray().FirstOrDefault().ValueKind is JsonValueKind.Object or JsonValueKind.Array,
            JsonValueKind.Object => value.EnumerateObject().All(field => field.Value.ValueKind == JsonValueKind.Object)
                && value.EnumerateObject().Take(2).Select(field => field.Value.EnumerateObject().Select(inner => inner.Name)).ToList()
                    is [var first, var second]
                && 2 * first.Intersect(second).Count() > first.Count(),
            _ => false,
        };

    public static string Below(string key, JsonProperty field) => CellText.Of($"{key} {field.Name}");

    /// <summary>A list inside a list, such as the links of a cell, is left out.</summary>
    public static string Text(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => string.Join(
                "; ",
                value.EnumerateArray().Where(item => item.ValueKind != JsonValueKind.Array).Select(Text)
            ),
            JsonValueKind.Object => string.Join(", ", Fields("", value).Select(field => Text(field.Value))),
            _ => CellText.Of(value.ToString()),
        };

    /// <summary>None if so many rows and columns are not admitted.</summary>
    public List<(int Line, string[] Cells)> Rows(Func<long, int, bool> admits)
    {
        var (keys, rows) = (new OrderedDictionary<string, int>(), new List<string[]>());
        var all =
            Entries.ValueKind == JsonValueKind.Object
                ? Entries
                    .EnumerateObject()
                    .SelectMany(entry => Unfolded(entry.Value), (entry, fields) => Cells([("key", Below("", entry)), .. fields], keys))
                : Entries
                    .EnumerateArray()
                    .SelectMany(entry =>
                        entry.ValueKind == JsonValueKind.Array
                            ?
                            [
                                [.. entry.EnumerateArray().Select(Text)],
                            ]
                            : Unfolded(entry).Select(fields => Cells(fields, keys))
                    );
        foreach (var cells in all)
        {
            rows.Add(cells);
            if (!admits(rows.Count, cells.Length))
                return [];
        }
        if (keys.Count + Headings.Length > 0)
            rows.Insert(0, keys.Count > 0 ? [.. keys.Keys] : Headings);
        return [.. rows.Select((cells, at) => (at + 1, cells)).Where(row => row.cells.Any(cell => cell.Length > 0))];
    }

    private static string[] Cells(List<(string Key, string Text)> fields, OrderedDictionary<string, int> keys)
    {
        fields.ForEach(field => keys.TryAdd(field.Key, keys.Count));
        var cells = Enumerable.Repeat("", keys.Count).ToArray();
        fields.ForEach(field => cells[keys[field.Key]] = field.Text);
        return cells;
    }

    // A person's terms and a body's members each get a row.
    private static IEnumerable<List<(string Key, string Text)>> Unfolded(JsonElement entry)
    {
        var fields = Fields("", entry).ToList();
        var inner = fields.Find(field =>
            field.Value.ValueKind == JsonValueKind.Array
            && (AreMembers(field.Key) || (field.Key is "terms" or "appointments" or "roles" or "mandates" && IsOne(field.Value)))
        );
        var isBody = AreMembers(inner.Key);
        var outer = fields
            .Where(field => field.Key != inner.Key)
            .Select(field => (isBody && field.Key == "name" ? "body" : field.Key, Text(field.Value)))
            .ToList();
        if (inner.Key is null)
            return [outer];
        return inner
            .Value.EnumerateArray()
            .SelectMany(Unfolded, (_, own) =>
                outer.Concat(own.Select(field => !isBody && field.Key == "name" ? ("body", field.Text) : field)).ToList()
            );
    }

    private static bool AreMembers(string? key) =>
        key is "members" or "seats" or "judges" or "justices" or "trustees" or "directors" or "commissioners";

    private static IEnumerable<(string Key, JsonElement Value)> Fields(string key, JsonElement value) =>
        value.ValueKind == JsonValueKind.Object
            ? value.EnumerateObject().SelectMany(field => Fields(Below(key, field), field.Value))
            : [(key, value)];
}
