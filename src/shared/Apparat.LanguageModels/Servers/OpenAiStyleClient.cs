using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;

namespace Apparat.LanguageModels;

/// <summary>Speaks OpenAI's chat completions, as most servers do. It passes on endings and errors that OpenAI itself does not have.</summary>
internal class OpenAiStyleClient(ModelServerConnection server, string model) : StreamingClient(server, model)
{
    protected override IAsyncEnumerable<string> Send(JsonObject body, CancellationToken cancel) =>
        Server.Events("chat/completions", body, cancel);

    protected override async Task<JsonObject> Prepare(string text, CancellationToken cancel)
    {
        if (!Server.IsHosted && await Server.Look("..", cancel) == "Ollama is running")
            throw IsOllama();
        return new() { [ModelServerConnection.StreamOptions] = new JsonObject { ["include_usage"] = true } };
    }

    protected override ChatResponseUpdate Read(string json)
    {
        var chunk = ServerJson.Read(json, ServerJson.Default.Chunk);
        var choice = chunk.Choices?.FirstOrDefault();
        if ((chunk.Error ?? choice?.Error) is { } error)
            throw ModelFailureWording.OfServer(status: null, ServerError.Of(error).Message);
        // A proxy may hide Ollama's greeting, but passes this on.
        if (chunk.SystemFingerprint == "fp_ollama")
            throw IsOllama();

        var delta = choice?.Delta ?? choice?.Message;
        var thought = delta?.ReasoningContent ?? string.Concat(Parts(delta?.Content, "thinking").Select(part => TextOf(part)));
        var update = Update(TextOf(delta?.Content), thought, choice?.FinishReason, chunk.Usage?.PromptTokens);
        if (delta?.Refusal is [_, ..] refusal)
            update.Contents.Add(new ErrorContent(refusal) { ErrorCode = LanguageModel.RefusalCode });
        return update;
    }

    // Mistral sends a list of texts and thoughts in place of one text.
    private static string? TextOf(JsonElement? content) =>
        content is { ValueKind: JsonValueKind.String } text ? text.GetString() : string.Concat(Parts(content, "text"));

    private static IEnumerable<JsonElement> Parts(JsonElement? content, string name) =>
        content is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray().Select(part => ServerJson.Member(part, name)).OfType<JsonElement>()
            : [];

    private LanguageModelException IsOllama() =>
        ModelFailureWording.SetUp(
            $"This server is Ollama, which shortens long requests in silence when it is called this way. Use ollama/{Model}, and put its address into OLLAMA_HOST."
        );

    internal sealed record Chunk(Choice[]? Choices, Usage? Usage, string? SystemFingerprint, JsonElement? Error);

    internal sealed record Choice(Delta? Delta, Delta? Message, string? FinishReason, JsonElement? Error);

    internal sealed record Delta(JsonElement? Content, string? ReasoningContent, string? Refusal);

    internal sealed record Usage(long? PromptTokens);
}
