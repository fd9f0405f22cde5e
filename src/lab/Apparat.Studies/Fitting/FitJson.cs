using System.Text.Json;
using System.Text.Json.Serialization;

namespace Apparat.Studies;

/// <summary>Fits as JSON. The names of the records' members are the names of the fields, and so part of the format.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    WriteIndented = true,
    NewLine = "\n",
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    Converters = [typeof(SnakeCaseEnumConverter<GateKind>), typeof(SnakeCaseEnumConverter<ObservedAs>), typeof(ProportionConverter)]
)]
[JsonSerializable(typeof(FitFile))]
[JsonSerializable(typeof(TableFit))]
[JsonSerializable(typeof(ProportionConverter.Counted))]
internal sealed partial class FitJson : JsonSerializerContext;

internal sealed class SnakeCaseEnumConverter<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false)
    where T : struct, Enum;

/// <summary>A share of runs in the form that every command prints. Its interval follows from the share and the number of runs.</summary>
internal sealed class ProportionConverter : JsonConverter<Estimate>
{
    public override Estimate Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        JsonSerializer.Deserialize(ref reader, FitJson.Default.Counted) is { Value: >= 0 and <= 1, Runs: > 0 } read
            ? Proportion.Wilson((long)Math.Round(read.Value * read.Runs), read.Runs)
            : throw new JsonException("This is no share of runs.");

    public override void Write(Utf8JsonWriter writer, Estimate value, JsonSerializerOptions options) =>
        JsonRenderer.Of(value)!.WriteTo(writer);

    internal sealed record Counted(double Value, long Runs);
}
