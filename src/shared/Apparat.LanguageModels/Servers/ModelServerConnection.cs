using System.Net;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.LanguageModels;

/// <summary>Speaks HTTP with one server, and with no other: it follows no redirect, and takes no proxy to this computer.</summary>
internal sealed class ModelServerConnection(ProviderEndpoint endpoint, TimeProvider clock) : IDisposable
{
    public const string Stream = "stream";
    public const string StreamOptions = "stream_options";

    // Ollama's description of a model is the longest honest answer, with some hundred kilobytes.
    private const int MostCharactersAtOnce = 4 << 20;

    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            ConnectTimeout = TimeSpan.FromSeconds(5),
            AllowAutoRedirect = false,
            UseProxy = !endpoint.Address.IsLoopback,
        }
    )
    {
        BaseAddress = endpoint.Address,
        Timeout = Timeout.InfiniteTimeSpan,
        DefaultRequestHeaders = { Authorization = endpoint.Key?.Header, UserAgent = { new("Apparat", productVersion: null) } },
    };

    public bool IsHosted => endpoint.IsHosted;

    public void Dispose() => _http.Dispose();

    /// <summary>The text at a path, or null if the server has nothing to show there.</summary>
    public async Task<string?> Look(string path, CancellationToken cancel)
    {
        using var response = await Reach(path, body: null, cancel);
        return response.IsSuccessStatusCode ? await Text(response, cancel) : null;
    }

    /// <summary>The answer to a GET, or to a POST if there is a body.</summary>
    public async Task<string> Fetch(string path, JsonObject? body, CancellationToken cancel)
    {
        using var response = await Send(path, body, cancel);
        return await Text(response, cancel);
    }

    /// <summary>The lines of the answer to a POST, as they arrive. If the server refuses to stream, its whole answer is one line.</summary>
    public async IAsyncEnumerable<string> Lines(string path, JsonObject body, [EnumeratorCancellation] CancellationToken cancel)
    {
        using var response = await Send(path, body, cancel);
        if (!body.ContainsKey(Stream))
        {
            yield return (await Text(response, cancel)).Trim();
            yield break;
        }
        var line = new StringBuilder();
        await foreach (var piece in Pieces(response, cancel))
        {
            var parts = piece.Split('\n');
            foreach (var end in parts[..^1])
            {
                yield return line.Append(end).ToString();
                line.Clear();
            }
            if (line.Append(parts[^1]).Length > MostCharactersAtOnce)
                throw ModelFailureWording.ReplyTooLong();
        }
        yield return line.ToString();
    }

    private async Task<HttpResponseMessage> Send(string path, JsonObject? body, CancellationToken cancel)
    {
        for (var attempt = 1; ; )
        {
            var response = await Reach(path, body, cancel);
            if (response.IsSuccessStatusCode)
                return response;
            using (response)
            {
                var error = ServerError.Parse(await Text(response, cancel));
                if (
                    response.StatusCode is HttpStatusCode.BadRequest or HttpStatusCode.UnprocessableContent
                    && body is not null
                    && DropRefusedField(body, error)
                )
                    continue;
                var pause = RetryPolicy.PauseAfter(response, error, attempt++, clock.GetUtcNow())
                    ?? throw Failure(response.StatusCode, error.Message);
                await Task.Delay(pause, clock, cancel);
            }
        }
    }

    // Any status counts as an answer.
    private async Task<HttpResponseMessage> Reach(string path, JsonObject? body, CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path + endpoint.Address.Query);
            if (body is not null)
                request.Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
            try
            {
                return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel);
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException && !cancel.IsCancellationRequested)
            {
                await Task.Delay(RetryPolicy.PauseAfter(e, attempt) ?? throw NoServer(e), clock, cancel);
            }
        }
    }

    private LanguageModelException NoServer(Exception cause)
    {
        var advice = endpoint.Address.IsLoopback ? "Start it, and try again." : "Check the address and your connection.";
        return new(
            ModelFailure.NoServer,
            $"The server at {endpoint.Address.Authority} does not answer. {advice}",
            cause.GetBaseException().Message
        );
    }

    // A request can do without these two. The options mean nothing without the stream.
    private static bool DropRefusedField(JsonObject body, ServerError error)
    {
        if (error.Field == Stream && body.Remove(Stream))
        {
            body.Remove(StreamOptions);
            return true;
        }
        return (error.Field == StreamOptions || error.Message.Contains(StreamOptions, StringComparison.Ordinal))
            && body.Remove(StreamOptions);
    }

    private LanguageModelException Failure(HttpStatusCode status, string said)
    {
        if (status != HttpStatusCode.Unauthorized || endpoint.KeyVariable is not { } variable)
            return ModelFailureWording.OfServer(status, said);
        var azure = endpoint.Address.Query.Contains("api-version=", StringComparison.Ordinal)
            ? " At Azure, use the address that ends in /openai/v1/."
            : "";
        return new(
            ModelFailure.KeyRefused,
            $"The server wants a valid key (HTTP 401). Put it into the environment variable {variable}.{azure}",
            said
        );
    }

    private static async Task<string> Text(HttpResponseMessage response, CancellationToken cancel)
    {
        var text = new StringBuilder();
        await foreach (var piece in Pieces(response, cancel))
        {
            if (text.Append(piece).Length > MostCharactersAtOnce)
                break;
        }
        return text.ToString();
    }

    private static async IAsyncEnumerable<string> Pieces(HttpResponseMessage response, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var stream = await response.Content.ReadAsStreamAsync(cancel);
        var (bytes, characters, decoder) = (new byte[4096], new char[Encoding.UTF8.GetMaxCharCount(4096)], Encoding.UTF8.GetDecoder());
        while (await stream.ReadAsync(bytes, cancel) is > 0 and var count)
            yield return new(characters, 0, decoder.GetChars(bytes, 0, count, characters, 0));
    }
}
