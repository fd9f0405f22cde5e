using System.Text.Json.Nodes;

namespace Apparat.Files;

/// <summary>Makes the lists of an answer in JSON.</summary>
internal static class JsonArrays
{
    public static JsonArray Of<T>(IEnumerable<T> items, Func<T, JsonNode?> toJson) => new([.. items.Select(toJson)]);

    public static JsonArray Of(IEnumerable<string?> texts) => Of(texts, text => text);
}
