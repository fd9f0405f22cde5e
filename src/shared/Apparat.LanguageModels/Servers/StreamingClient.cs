using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;

namespace Apparat.LanguageModels;

/// <summary>
/// A client for a server that streams its reply as JSON objects. It sends text alone, and no options such as a temperature,
/// which reasoning models refuse.
/// </summary>
internal abstract class StreamingClient(ModelServerConnection server, string model) : IChatClient
{
    private const string LastEvent = "[DONE]";

    protected ModelServerConnection Server => server;

    protected string Model => model;

    public async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var all = messages.ToList();
        var body = await Prepare(string.Concat(all.Select(message => message.Text)), cancellationToken);
        body["model"] = model;
        body[ModelServerConnection.Stream] = true;
        body["messages"] = JsonArrays.Of(all, one => new JsonObject { ["role"] = one.Role.Value, ["content"] = one.Text });
        var hasJson = false;
        await foreach (var message in Send(body, cancellationToken))
        {
            var json = message.Trim();
            // After this, a server may keep the connection open or drop it.
            if (json == LastEvent)
                break;
            if (!json.StartsWith('{'))
                continue;
            hasJson = true;
            yield return Read(json);
        }
        if (!hasJson)
            throw ModelFailureWording.NotUnderstood();
    }

    public Task<ChatResponse> GetResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        CancellationToken cancellationToken = default
    ) => GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);

    public object? GetService(Type serviceType, object? serviceKey = null) =>
        serviceKey is null && serviceType.IsInstanceOfType(this) ? this : null;

    public void Dispose() => server.Dispose();

    /// <summary>Makes sure, without sending the text, that the server would not shorten it. Gives the request's own fields.</summary>
    protected abstract Task<JsonObject> Prepare(string text, CancellationToken cancel);

    protected abstract IAsyncEnumerable<string> Send(JsonObject body, CancellationToken cancel);

    protected abstract ChatResponseUpdate Read(string json);

    protected static ChatResponseUpdate Update(string? text, string? thought, string? ending, long? tokensRead) =>
        new(
            ChatRole.Assistant,
            [new TextReasoningContent(thought), new TextContent(text), new UsageContent(new() { InputTokenCount = tokensRead })]
        )
        {
            FinishReason = string.IsNullOrWhiteSpace(ending) ? null : new ChatFinishReason(ending),
        };
}
