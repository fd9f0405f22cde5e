using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Apparat.LanguageModels;

/// <summary>Reads the servers' answers without reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    GenerationMode = JsonSourceGenerationMode.Metadata
)]
[JsonSerializable(typeof(OpenAiStyleClient.Chunk))]
[JsonSerializable(typeof(OllamaClient.ChatLine))]
[JsonSerializable(typeof(OllamaClient.Release))]
[JsonSerializable(typeof(OllamaClient.Description))]
[JsonSerializable(typeof(LmStudioClient.Catalogue))]
internal sealed partial class ServerJson : JsonSerializerContext
{
    public static T Read<T>(string json, JsonTypeInfo<T> type) =>
        JsonSerializer.Deserialize(json, type) ?? throw ModelFailureWording.NotUnderstood();

    /// <summary>Null unless it is an object that has a value under this name.</summary>
    public static JsonElement? Member(JsonElement? json, string name) =>
        json is { ValueKind: JsonValueKind.Object } whole
        && whole.TryGetProperty(name, out var member)
        && member.ValueKind != JsonValueKind.Null
            ? member
            : null;
}
