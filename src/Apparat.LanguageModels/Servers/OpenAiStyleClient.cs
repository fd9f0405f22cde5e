using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;

namespace Apparat.LanguageModels.Servers;

/// <summary>Speaks OpenAI's chat completions, as most servers do. It passes on endings and errors that OpenAI itself does not have.</summary>
internal class OpenAiStyleClient(ModelServerConnection server, string model) : StreamingClient(server, model)
{
    protected override string ChatPath => "chat/completions";

    protected override async Task<JsonObject> Prepare(string text, CancellationToken cancel)
    {
        if (!Server.IsHosted && await Server.Look("..", cancel) == "Ollama is running")
            throw IsOllama();
        return new() { ["stream_options"] = new JsonObject { ["include_usage"] = true } };
    }

    protected override ChatResponseUpdate Read(string json)
    {
        var chunk = ServerJson.Read(json, ServerJson.Default.Chunk);
        if (chunk.Error is { } error)
            throw ModelFailureWording.OfServer(status: null, ServerErrorParser.MessageIn(error));
        // A proxy may hide Ollama's greeting, but passes this on.
        if (chunk.SystemFingerprint == "fp_ollama")
            throw IsOllama();
        var choice = chunk.Choices?.FirstOrDefault();
        var delta = choice?.Delta;
        var update = Update(delta?.Content, delta?.ReasoningContent, choice?.FinishReason, chunk.Usage?.PromptTokens);
        if (delta?.Refusal is [_, ..] refusal)
            update.Contents.Add(new ErrorContent(refusal) { ErrorCode = LanguageModel.RefusalCode });
        return update;
    }

    private LanguageModelException IsOllama() =>
        ModelFailureWording.SetUp(
            $"This server is Ollama, which shortens long requests in silence when it is called this way. Use ollama/{Model}, and put its address into OLLAMA_HOST."
        );

    internal sealed record Chunk(Choice[]? Choices, Usage? Usage, string? SystemFingerprint, JsonElement? Error);

    internal sealed record Choice(Delta? Delta, string? FinishReason);

    internal sealed record Delta(string? Content, string? ReasoningContent, string? Refusal);

    internal sealed record Usage(long? PromptTokens);
}
