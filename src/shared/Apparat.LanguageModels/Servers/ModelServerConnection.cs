using System.Net;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.LanguageModels;

/// <summary>Speaks HTTP with one server, and with no other: it follows no redirect, and takes no proxy to this computer.</summary>
internal sealed class ModelServerConnection(ProviderEndpoint endpoint, TimeProvider clock) : IDisposable
{
    public const string Stream = "stream";
    public const string StreamOptions = "stream_options";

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

    /// <summary>The lines of the answer to a POST, as they arrive.</summary>
    public async IAsyncEnumerable<string> Lines(string path, JsonObject body, [EnumeratorCancellation] CancellationToken cancel)
    {
        using var response = await Send(path, body, cancel);
        await using var reply = new ReplyStream(await response.Content.ReadAsStreamAsync(cancel));
        using var reader = new StreamReader(reply);
        while (await reader.ReadLineAsync(cancel) is { } line)
        {
            reply.EndMessage();
            yield return line;
        }
    }

    /// <summary>The data of the events that answer a POST, as they arrive. An answer without events is given whole.</summary>
    public async IAsyncEnumerable<string> Events(string path, JsonObject body, [EnumeratorCancellation] CancellationToken cancel)
    {
        using var response = await Send(path, body, cancel);
        await using var reply = new ReplyStream(await response.Content.ReadAsStreamAsync(cancel));
        var hasEvents = false;
        await foreach (var item in SseParser.Create(reply).EnumerateAsync(cancel))
        {
            hasEvents = true;
            reply.EndMessage();
            yield return item.Data;
        }
        if (!hasEvents)
            yield return Encoding.UTF8.GetString(reply.Pending.ToArray());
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
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(cancel));
        var text = new char[ReplyStream.LongestMessage];
        return new(text, 0, await reader.ReadBlockAsync(text, cancel));
    }
}
