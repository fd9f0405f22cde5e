using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What a <see cref="StandInModel"/> does with one request. A plain text is a whole reply.</summary>
internal sealed record StandInReply(string Text, string? Ending = "stop")
{
    /// <summary>It never answers.</summary>
    public static readonly StandInReply Silence = new("");

    /// <summary>How many tokens it claims to have read. Otherwise one for every four characters.</summary>
    public int? TokensRead { get; init; }

    /// <summary>Sent as it is, in place of a reply.</summary>
    public Response? Raw { get; init; }

    public static implicit operator StandInReply(string text) => new(text);

    /// <summary>An HTTP error. Unless headers are given, it may be retried at once.</summary>
    public static StandInReply Error(int status, string message, params string[] headers) =>
        Exactly(new(status, JsonSerializer.Serialize(new { error = new { message } }), headers is [] ? ["Retry-After: 0"] : headers));

    public static StandInReply Exactly(Response response) => new("") { Raw = response };
}

/// <summary>
/// Stands in for Ollama and for OpenAI-style servers. It gives its replies in turn, the last one again and again. To run a command
/// against it, set <c>Variables = model.Variables</c> and add <c>--llm ollama/any</c>.
/// </summary>
internal sealed class StandInModel : IDisposable
{
    private const int CharactersInAPiece = 50;

    private readonly ConcurrentQueue<Received> _received = new();
    private readonly Func<string, StandInReply> _reply;
    private readonly LoopbackServer _server;

    public StandInModel(params StandInReply[] replies)
        : this(InTurn(replies)) { }

    /// <summary>A model whose reply depends on the text that it is sent.</summary>
    public StandInModel(Func<string, StandInReply> reply)
    {
        _reply = reply;
        _server = new(Respond);
    }

    public string Authority => _server.Authority;

    /// <summary>An environment in which every provider whose address can be changed leads here.</summary>
    public Dictionary<string, string> Variables =>
        new()
        {
            ["OLLAMA_HOST"] = Authority,
            ["LLAMA_CPP_BASE_URL"] = Authority,
            ["LM_STUDIO_API_BASE"] = Authority,
            ["OPENAI_BASE_URL"] = $"http://{Authority}/v1",
        };

    /// <summary>What it tells about itself, by path.</summary>
    public Dictionary<string, string> Pages { get; } =
        new()
        {
            ["/api/version"] = """{"version":"0.24.0"}""",
            ["/api/show"] = """{"model_info":{"general.architecture":"llama","llama.context_length":131072}}""",
            ["/api/v1/models"] = """{"models":[{"key":"any","loaded_instances":[{"id":"any","config":{"context_length":131072}}]}]}""",
        };

    public IReadOnlyList<Received> Received => [.. _received];

    /// <summary>The bodies of the requests for a reply.</summary>
    public IReadOnlyList<JsonObject> Chats => [.. _received.Where(IsChat).Select(chat => JsonNode.Parse(chat.Body)!.AsObject())];

    /// <summary>The texts that it was asked to reply to.</summary>
    public IReadOnlyList<string> Requests => [.. _received.Where(IsChat).Select(TextOf)];

    public void Dispose() => _server.Dispose();

    private static Func<string, StandInReply> InTurn(StandInReply[] replies)
    {
        var given = 0;
        return _ => replies[Math.Min(Interlocked.Increment(ref given), replies.Length) - 1];
    }

    private static bool IsChat(Received received) => received.Path.Split('?')[0] is "/api/chat" or "/v1/chat/completions";

    private static string TextOf(Received chat) => (string)JsonNode.Parse(chat.Body)!["messages"]![0]!["content"]!;

    private Response? Respond(Received received)
    {
        _received.Enqueue(received);
        if (!IsChat(received))
            return Pages.TryGetValue(received.Path, out var page) ? new(200, page) : new(404, "Not found");
        var request = TextOf(received);
        var reply = _reply(request);
        if (ReferenceEquals(reply, StandInReply.Silence))
            return null;
        var pieces = reply.Text.EnumerateRunes().Chunk(CharactersInAPiece).Select(runes => string.Concat(runes));
        var tokens = reply.TokensRead ?? (request.Length / 4) + 1;
        return reply.Raw
            ?? new(200, received.Path == "/api/chat" ? AsOllama(pieces, reply.Ending, tokens) : AsOpenAi(pieces, reply.Ending, tokens));
    }

    private static string AsOllama(IEnumerable<string> pieces, string? ending, int tokens)
    {
        object[] lines =
        [
            .. pieces.Select(content => new { message = new { content } }),
            new { done_reason = ending, prompt_eval_count = tokens },
        ];
        return string.Concat(lines.Select(line => $"{JsonSerializer.Serialize(line)}\n"));
    }

    private static string AsOpenAi(IEnumerable<string> pieces, string? ending, int tokens)
    {
        object[] events =
        [
            .. pieces.Select(content => new { choices = new[] { new { delta = new { content } } } }),
            new { choices = new[] { new { finish_reason = ending } } },
            new { choices = Array.Empty<object>(), usage = new { prompt_tokens = tokens } },
        ];
        return string.Concat(events.Select(one => $"data: {JsonSerializer.Serialize(one)}\n\n")) + "data: [DONE]\n\n";
    }
}
