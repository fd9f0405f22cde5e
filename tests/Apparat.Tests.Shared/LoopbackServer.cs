using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Apparat.Tests;

/// <summary>An HTTP request as a server received it.</summary>
internal sealed record Received(string Path, string? Authorization, string Body);

/// <summary>An HTTP response. Each header is a whole line, such as "Retry-After: 3".</summary>
internal sealed record Response(int Status, string Body, params string[] Headers)
{
    /// <summary>The connection is closed without a word.</summary>
    public static readonly Response Dropped = new(0, "");

    /// <summary>Whether it promises more bytes than it sends.</summary>
    public bool IsUnfinished { get; init; }

    /// <summary>Whether the connection stays open after them.</summary>
    public bool StaysOpen { get; init; }
}

/// <summary>A small HTTP server on a free port of this computer. Where it is given no response, it keeps the client waiting.</summary>
internal sealed class LoopbackServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<Received, Response?> _respond;

    public LoopbackServer(Func<Received, Response?> respond)
    {
        _respond = respond;
        _listener.Start();
        Authority = _listener.LocalEndpoint.ToString()!;
        _ = Task.Run(Listen);
    }

    /// <summary>Its host and port.</summary>
    public string Authority { get; }

    public void Dispose()
    {
        _stop.Cancel();
        _listener.Dispose();
    }

    private async Task Listen()
    {
        while (true)
            _ = Serve(await _listener.AcceptTcpClientAsync(_stop.Token));
    }

    private async Task Serve(TcpClient client)
    {
        using var connection = client;
        var stream = connection.GetStream();
        if (_respond(await Receive(stream)) is not { } response)
        {
            await Task.Delay(Timeout.Infinite, _stop.Token);
            return;
        }
        if (response == Response.Dropped)
            return;
        var length = Encoding.UTF8.GetByteCount(response.Body) + (response.IsUnfinished ? 1 : 0);
        string[] head = [$"HTTP/1.1 {response.Status} Status", $"Content-Length: {length}", "Connection: close", .. response.Headers];
        await stream.WriteAsync(Encoding.UTF8.GetBytes($"{string.Join("\r\n", head)}\r\n\r\n{response.Body}"), _stop.Token);
        if (response.StaysOpen)
            await Task.Delay(Timeout.Infinite, _stop.Token);
    }

    private async Task<Received> Receive(Stream stream)
    {
        // In Latin-1 a character is a byte, which is what Content-Length counts.
        using var reader = new StreamReader(stream, Encoding.Latin1, leaveOpen: true);
        var path = (await reader.ReadLineAsync(_stop.Token))!.Split(' ')[1];
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while ((await reader.ReadLineAsync(_stop.Token))?.Split(": ", 2) is [var name, var value])
            headers[name] = value;
        var body = new char[int.Parse(headers.GetValueOrDefault("Content-Length", "0"))];
        if (body.Length > 0)
            await reader.ReadBlockAsync(body, _stop.Token);
        return new(path, headers.GetValueOrDefault("Authorization"), Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(body)));
    }
}
