using System.Globalization;
using System.Text.Json;

namespace Apparat.LanguageModels;

/// <summary>What a server says of an error: a text, an object with a message, or a list of these, as Gemini sends.</summary>
internal sealed record ServerError(string Message)
{
    /// <summary>The field of the request that it refuses, as OpenAI names it.</summary>
    public string? Field { get; init; }

    /// <summary>The pause that Gemini asks for.</summary>
    public TimeSpan? RetryDelay { get; init; }

    public static ServerError Parse(string body)
    {
        try
        {
            return Of(JsonElement.Parse(body));
        }
        catch (JsonException)
        {
            return new(body);
        }
    }

    public static ServerError Of(JsonElement error)
    {
        if (error.ValueKind == JsonValueKind.Array && error.GetArrayLength() > 0)
            return Of(error[0]);
        if (ServerJson.Member(error, "message") is not { } message)
            return ServerJson.Member(error, "error") is { } inner ? Of(inner) : new(error.ToString());
        // OpenRouter passes on the words of the service behind it.
        var cause = ServerJson.Member(ServerJson.Member(error, "metadata"), "raw") is { } raw ? $": {Parse(raw.ToString()).Message}" : "";
        return new(Of(message).Message + cause)
        {
            Field = ServerJson.Member(error, "param")?.ToString(),
            RetryDelay = ServerJson.Member(error, "details") is { ValueKind: JsonValueKind.Array } details
                ? details.EnumerateArray().Max(DelayIn)
                : null,
        };
    }

    // "37s" or "1.5s".
    private static TimeSpan? DelayIn(JsonElement detail) =>
        ServerJson.Member(detail, "retryDelay")?.ToString() is [.. var number, 's']
        && decimal.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds((double)Math.Min(seconds, int.MaxValue))
            : null;
}
