using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>The arguments of a call, or an object among them, held to the tool's schema. The SDK would pass over an unknown key.</summary>
internal sealed class ToolArguments(JsonObject values)
{
    /// <summary>Where it stands in the call: "tests[1]".</summary>
    public string Place => values.GetPath().TrimStart('$', '.');

    public IEnumerable<string> Keys => values.Select(pair => pair.Key).Where(Has);

    /// <exception cref="ToolException">It lists all that does not fit.</exception>
    public static ToolArguments Check(JsonObject given, JsonObject schema) =>
        Faults(given, schema, "").Take(10).ToList() is [_, ..] faults ? throw new ToolException(string.Join(' ', faults)) : new(given);

    public bool Has(string key) => IsGiven(values[key]);

    public string? Text(string key) => Has(key) ? values[key]!.ToString() : null;

    public decimal? Number(string key) => Has(key) ? (decimal)values[key]! : null;

    public int? Whole(string key) => (int?)Number(key);

    public DateOnly? Day(string key) => DayIn(values[key]);

    public string[] Texts(string key) => [.. Items(values[key]).Select(item => item!.ToString())];

    public DateOnly[] Days(string key) => [.. Items(values[key]).Select(item => DayIn(item)!.Value)];

    public ToolArguments Part(string key) => new(values[key] as JsonObject ?? []);

    public ToolArguments[] Parts(string key) => [.. Items(values[key]).Select(item => new ToolArguments(item!.AsObject()))];

    /// <summary>An error about one of its keys.</summary>
    public ToolException Wrong(string key, string repair, JsonObject? details = null) =>
        new($"{$"{Place}.{key}".Trim('.')}: {repair}", details);

    // Some assistants fill in every key, if only with nothing.
    private static bool IsGiven(JsonNode? node) =>
        node switch
        {
            JsonArray list => list.Count > 0,
            JsonObject keys => keys.Count > 0,
            _ => !string.IsNullOrWhiteSpace(node?.ToString()),
        };

    // One value may stand for a list of one.
    private static List<JsonNode?> Items(JsonNode? node) =>
        node is JsonArray list ? [.. list]
        : IsGiven(node) ? [node]
        : [];

    private static DateOnly? DayIn(JsonNode? node) =>
        DateOnly.TryParseExact(node?.ToString(), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 1000 and < 9000
            ? day
            : null;

    private static IEnumerable<string> Faults(JsonNode? value, JsonNode schema, string place) =>
        ((string?)schema["type"], value?.GetValueKind()) switch
        {
            ("object", JsonValueKind.Object) => FaultsOfKeys(value!.AsObject(), schema, place.Length > 0 ? $"{place}." : ""),
            ("array", _) when Items(value).Count < (int?)schema["minItems"] || Items(value).Count > (int?)schema["maxItems"] =>
            [
                $"{place}: give {schema["minItems"] ?? 0} to {schema["maxItems"]} items.",
            ],
            ("array", _) => Items(value).SelectMany((item, at) => Faults(item, schema["items"]!, $"{place}[{at}]")),
            _ => Wanted(value, schema) is { } wanted ? [$"{place}: give {wanted}."] : [],
        };

    private static IEnumerable<string> FaultsOfKeys(JsonObject given, JsonNode schema, string place)
    {
        var known = schema["properties"]!.AsObject();
        var names = known.Select(property => property.Key).ToList();
        foreach (var (key, value) in given)
        {
            if (known[key] is null)
                yield return $"{place}{key}: there is no such argument. "
                    + (Nearest.To(key, names) is { } meant ? $"Did you mean {meant}?" : $"Use {Writing.List(names, "or")}.");
            else if (IsGiven(value))
                foreach (var fault in Faults(value, known[key]!, place + key))
                    yield return fault;
        }
        foreach (var key in Items(schema["required"]).Where(key => !IsGiven(given[key!.ToString()])))
            yield return $"{place}{key}: this is missing. {known[key!.ToString()]!["description"]}".TrimEnd();
    }

    // Null if the value is right.
    private static string? Wanted(JsonNode? value, JsonNode schema)
    {
        var (type, kind) = ((string?)schema["type"], value?.GetValueKind());
        if (schema["enum"] is JsonArray choices)
            return choices.Any(choice => JsonNode.DeepEquals(choice, value)) ? null : Writing.List(choices.Select(c => $"\"{c}\""), "or");
        if (schema["format"] is not null)
            return DayIn(value) is null ? "a day such as 2027-04-20" : null;
        if (type is "string")
            return kind is JsonValueKind.String or JsonValueKind.Number && IsGiven(value) ? null : "a text";
        if (type is "object")
            return "an object";
        var (least, most) = ((decimal?)schema["minimum"] ?? 0, (decimal?)schema["maximum"] ?? 1_000_000_000);
        var fits = value is JsonValue one && one.TryGetValue(out decimal n) && n >= least && n <= most && (type is "number" || n % 1 == 0);
        return fits ? null : Invariant($"a {(type is "number" ? "" : "whole ")}number from {least} to {most}");
    }
}
