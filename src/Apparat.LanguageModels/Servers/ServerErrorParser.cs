using System.Text.Json;

namespace Apparat.LanguageModels.Servers;

/// <summary>Finds the message in a server's error: a text, an object with a message, or a list of these, as Gemini sends.</summary>
internal static class ServerErrorParser
{
    public static string MessageIn(string body)
    {
        try
        {
            return MessageIn(JsonElement.Parse(body));
        }
        catch (JsonException)
        {
            return body;
        }
    }

    public static string MessageIn(JsonElement error) =>
        error.ValueKind switch
        {
            JsonValueKind.Array when error.GetArrayLength() > 0 => MessageIn(error[0]),
            JsonValueKind.Object when error.TryGetProperty("message", out var message) => MessageIn(message),
            JsonValueKind.Object when error.TryGetProperty("error", out var inner) => MessageIn(inner),
            _ => error.ToString(),
        };
}
