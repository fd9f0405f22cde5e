using System.Text.Json.Nodes;

namespace Apparat;

internal static class JsonArrays
{
    public static JsonArray Of<T>(IEnumerable<T> items, Func<T, JsonNode?> toJson) => new([.. items.Select(toJson)]);
}
