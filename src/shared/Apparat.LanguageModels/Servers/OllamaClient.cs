using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;

namespace Apparat.LanguageModels;

/// <summary>Speaks Ollama's own protocol, the only one in which Ollama can be told to refuse a long request and not to shorten it.</summary>
internal sealed class OllamaClient(ModelServerConnection server, string model) : StreamingClient(server, model)
{
    // A model's thoughts count as well.
    private const int MostReplyTokens = 16_384;

    // Ollama loads the model again for each new length, so similar requests ask for the same one.
    private const int ContextStep = 4096;

    private static readonly Version FirstThatRefuses = new(0, 12, 6);

    protected override IAsyncEnumerable<string> Send(JsonObject body, CancellationToken cancel) => Server.Lines("api/chat", body, cancel);

    protected override async Task<JsonObject> Prepare(string text, CancellationToken cancel)
    {
        var namesTheCloud = Model.Split(':') is [_, .., var tag] && tag.Split('-')[^1].Equals("cloud", StringComparison.OrdinalIgnoreCase);
        if (namesTheCloud)
            throw IsRemote();
        await RequireRecentVersion(cancel);
        var shown = await Server.Fetch("api/show", new() { ["model"] = Model }, cancel);
        var description = ServerJson.Read(shown, ServerJson.Default.Description);
        if (!string.IsNullOrEmpty(description.RemoteHost))
            throw IsRemote();
        var longest = LongestContext(description) ?? int.MaxValue;
        if (TokenEstimator.AtLeast(text) > longest)
            throw ModelFailureWording.RequestTooLong();
        var wanted = (((TokenEstimator.Generously(text) + MostReplyTokens) / ContextStep) + 1) * ContextStep;
        return new()
        {
            ["truncate"] = false,
            ["shift"] = false,
            ["options"] = new JsonObject { ["num_ctx"] = Math.Min(wanted, longest), ["num_predict"] = MostReplyTokens },
        };
    }

    protected override ChatResponseUpdate Read(string json)
    {
        var line = ServerJson.Read(json, ServerJson.Default.ChatLine);
        return line.Error is { } error
            ? throw ModelFailureWording.OfServer(status: null, ServerError.Of(error).Message)
            : Update(line.Message?.Content, line.Message?.Thinking, line.DoneReason, line.PromptEvalCount);
    }

    private async Task RequireRecentVersion(CancellationToken cancel)
    {
        var release = await Server.Look("api/version", cancel) is ['{', ..] json ? ServerJson.Read(json, ServerJson.Default.Release) : null;
        if (!Version.TryParse(release?.Version?.Split('-', '+')[0], out var version))
            throw ModelFailureWording.SetUp("This server does not answer as Ollama does. Check the address in OLLAMA_HOST.");
        if (version < FirstThatRefuses)
            throw ModelFailureWording.SetUp(
                $"Ollama {version} shortens long requests in silence. Update it to {FirstThatRefuses} or later."
            );
    }

    private static int? LongestContext(Description description) =>
        description.ModelInfo is { } info
        && info.GetValueOrDefault($"{info.GetValueOrDefault("general.architecture")}.context_length")
            is { ValueKind: JsonValueKind.Number } length
            ? length.GetInt32()
            : null;

    private LanguageModelException IsRemote() =>
        ModelFailureWording.SetUp(
            $"Ollama would pass the request for {Model} on to another computer, so it was not sent. Choose a model that Ollama runs itself."
        );

    internal sealed record Release(string? Version);

    internal sealed record Description(string? RemoteHost, Dictionary<string, JsonElement>? ModelInfo);

    internal sealed record ChatLine(Message? Message, string? DoneReason, long? PromptEvalCount, JsonElement? Error);

    internal sealed record Message(string? Content, string? Thinking);
}
