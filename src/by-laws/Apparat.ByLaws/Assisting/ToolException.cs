using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>A call that cannot be answered. The message has the place, the cause and the repair, and never words of a document.</summary>
internal sealed class ToolException(string message, JsonObject? details = null) : Exception(message)
{
    /// <summary>Further fields of the result.</summary>
    public JsonObject Details { get; } = details ?? [];
}
