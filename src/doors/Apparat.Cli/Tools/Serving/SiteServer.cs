using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Apparat.Cli;

/// <summary>Answers one call of the page, and says meanwhile which part of the work is done.</summary>
internal delegate string AnswerCall(string request, Action<double> progress, CancellationToken cancel);

/// <summary>
/// Serves the site on loopback and answers its calls. The secret in the address keeps out other users of this computer. The checks of
/// Host and Origin keep out other web pages.
/// </summary>
internal sealed class SiteServer : IDisposable
{
    // Room for the largest document in Base64, and the choices.
    private const int MostRequestBytes = 2 * DocumentReader.MostBytes;

    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(200);

    private readonly HttpListener _listener = new();
    private readonly string _secretPath = $"/{RandomNumberGenerator.GetHexString(32, lowercase: true)}/";
    private readonly string _host;
    private readonly SiteFiles _site;
    private readonly AnswerCall _answer;

    private SiteServer(SiteFiles site, AnswerCall answer, int port) =>
        (_site, _answer, _host) = (site, answer, new IPEndPoint(IPAddress.Loopback, port).ToString());

    /// <summary>The address of the page, with its secret.</summary>
    public string Address => Origin + _secretPath;

    private string Origin => $"http://{_host}";

    /// <summary>Listens on the first of some ports that is free.</summary>
    /// <exception cref="UsageException">None is.</exception>
    public static SiteServer Start(SiteFiles site, AnswerCall answer, IEnumerable<int> ports)
    {
        var reason = "";
        foreach (var port in ports)
        {
            var server = new SiteServer(site, answer, port);
            try
            {
                server._listener.Prefixes.Add($"{server.Origin}/");
                server._listener.Start();
                return server;
            }
            catch (HttpListenerException e)
            {
                reason = $"Cannot listen on {server._host} ({e.Message}).";
                server.Dispose();
            }
        }
        throw new UsageException($"{reason} Choose another port with --port.");
    }

    /// <summary>Answers requests until it is cancelled.</summary>
    public async Task Serve(CancellationToken cancel)
    {
        try
        {
            while (true)
                _ = Respond(await _listener.GetContextAsync().WaitAsync(cancel), cancel);
        }
        catch (OperationCanceledException)
        {
            // This is how a server ends.
        }
    }

    public void Dispose() => _listener.Close();

    private async Task Respond(HttpListenerContext context, CancellationToken cancel)
    {
        var (request, response) = (context.Request, context.Response);
        try
        {
            response.Headers["Cache-Control"] = "no-store";
            response.Headers["Referrer-Policy"] = "same-origin";
            response.Headers["X-Content-Type-Options"] = "nosniff";
            response.Headers["Content-Security-Policy"] = "frame-ancestors 'none'";
            var sending = (request.HttpMethod, NameAskedFor(request)) switch
            {
                (_, null) => Refuse(
                    response,
                    HttpStatusCode.Forbidden,
                    "Use the address that \"apparat open\" printed. It changes at every start. On the same port, your work is still there.",
                    cancel
                ),
                ("POST", "call") when request.ContentLength64 is < 0 or > MostRequestBytes => Refuse(
                    response,
                    HttpStatusCode.RequestEntityTooLarge,
                    "This is too much to read at once.",
                    cancel
                ),
                ("POST", "call") => Call(request, response, cancel),
                ("GET", var name) when _site.ByName.TryGetValue(name, out var bytes) => Send(response, MediaType(name), bytes, cancel),
                _ => Refuse(response, HttpStatusCode.NotFound, "There is no such page.", cancel),
            };
            await sending;
            response.Close();
        }
        catch (Exception e) when (e is HttpListenerException or IOException or ObjectDisposedException or OperationCanceledException)
        {
            response.Abort();
        }
    }

    // Null unless our own page asks.
    private string? NameAskedFor(HttpListenerRequest request)
    {
        var path = request.Url?.AbsolutePath ?? "";
        var hasSecret = CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(path[..Math.Min(path.Length, _secretPath.Length)]),
            Encoding.UTF8.GetBytes(_secretPath)
        );
        var isOwnOrigin = request.Headers["Origin"] is { } origin ? origin == Origin : request.HttpMethod == "GET";
        if (!hasSecret || !isOwnOrigin || !request.IsLocal || request.Headers["Host"] != _host)
            return null;
        return path.Length == _secretPath.Length ? SiteFiles.FirstPage : path[_secretPath.Length..];
    }

    // Lines of progress, then the answer. Writing a line fails once the page has hung up, which cancels the work.
    private async Task Call(HttpListenerRequest request, HttpListenerResponse response, CancellationToken cancel)
    {
        using var reader = new StreamReader(request.InputStream, Encoding.UTF8);
        var call = await reader.ReadToEndAsync(cancel);
        using var hungUp = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (done, stop) = (0.0, hungUp.Token);
        var work = Task.Run(() => _answer(call, part => done = part, stop), stop);
        response.ContentType = "application/x-ndjson";
        response.SendChunked = true;
        try
        {
            while (await Task.WhenAny(work, Task.Delay(ProgressInterval, cancel)) != work)
                await WriteLine($"{done}");
            await WriteLine(await work);
        }
        finally
        {
            await hungUp.CancelAsync();
        }

        ValueTask WriteLine(string line) => response.OutputStream.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"), cancel);
    }

    private static Task Refuse(HttpListenerResponse response, HttpStatusCode status, string reason, CancellationToken cancel)
    {
        response.StatusCode = (int)status;
        response.KeepAlive = false;
        return Send(response, "text/plain", Encoding.UTF8.GetBytes(reason), cancel);
    }

    private static Task Send(HttpListenerResponse response, string type, byte[] bytes, CancellationToken cancel)
    {
        response.ContentType = $"{type}; charset=utf-8";
        response.ContentLength64 = bytes.Length;
        return response.OutputStream.WriteAsync(bytes, cancel).AsTask();
    }

    private static string MediaType(string name) =>
        Path.GetExtension(name) switch
        {
            ".html" => "text/html",
            ".js" => "text/javascript",
            ".css" => "text/css",
            ".svg" => "image/svg+xml",
            _ => "text/plain",
        };
}
