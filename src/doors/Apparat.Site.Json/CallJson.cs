using System.Text.Json.Serialization;

namespace Apparat.Site;

/// <summary>Reads and writes every call. Its generated code is large, so it has a library that a first visit does not download.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(Call))]
[JsonSerializable(typeof(Reply))]
internal sealed partial class CallJson : JsonSerializerContext;
