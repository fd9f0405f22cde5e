using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>The fields and types that some JSON values have between them.</summary>
internal sealed class JsonShape
{
    private readonly SortedSet<string> _types = new(StringComparer.Ordinal);
    private JsonShape? _items;

    public JsonShape(params IEnumerable<JsonNode?> values)
    {
        foreach (var value in values)
            Add(value);
    }

    public OrderedDictionary<string, JsonShape> Fields { get; } = [];

    /// <summary>The shape in a line, with names for the objects that many answers share.</summary>
    public override string ToString() =>
        string.Join(
            " or ",
            _types.Append(Fields.Count > 0 ? Members() : null).Append(_items is null ? null : $"[{_items}]").OfType<string>()
        );

    private string Members() =>
        Fields.ContainsKey("standard_error") ? "ESTIMATE"
        : Fields.ContainsKey("antecedent") ? "COMPARISON"
        : Fields.ContainsKey("fraction") ? "INDEX"
        : $"{{{string.Join(", ", Fields.Select(f => f.Value is { Fields.Count: 0, _items: null } ? f.Key : $"{f.Key}: {f.Value}"))}}}";

    private void Add(JsonNode? value)
    {
        switch (value)
        {
            case JsonObject fields:
                foreach (var (key, field) in fields)
                {
                    // Fields are in snake_case; any other key is a name from the scenario.
                    var name = key.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '_') ? key : "NAME";
                    Fields.TryAdd(name, new());
                    Fields[name].Add(field);
                }
                break;
            case JsonArray items:
                _items ??= new();
                foreach (var item in items)
                    _items.Add(item);
                break;
            case JsonValue:
                _types.Add(
                    value.GetValueKind() switch
                    {
                        JsonValueKind.Number => "number",
                        JsonValueKind.String => "string",
                        _ => "boolean",
                    }
                );
                break;
        }
    }
}
