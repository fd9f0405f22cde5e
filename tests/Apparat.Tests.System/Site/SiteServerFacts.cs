using System.Net;
using System.Net.Sockets;

namespace Apparat.Tests;

/// <summary>The server of <c>apparat open</c> answers its own page only.</summary>
public sealed class SiteServerFacts : IDisposable
{
    private static readonly SiteFiles OnePage = new(new Dictionary<string, byte[]> { [SiteFiles.FirstPage] = [.. "the page"u8] });

    private readonly HttpClient _client = new(new SocketsHttpHandler { UseProxy = false, MaxResponseDrainSize = 0 });
    private readonly CancellationTokenSource _end = new();
    private readonly TaskCompletionSource _started = new();
    private readonly TaskCompletionSource _cancelled = new();
    private readonly SiteServer _server;
    private readonly Uri _page;

    public SiteServerFacts()
    {
        _server = SiteServer.Start(OnePage, Answer, FreePorts());
        _page = new Uri(_server.Address);
        _ = _server.Serve(_end.Token);
    }

    public void Dispose()
    {
        _end.Cancel();
        _client.Dispose();
        _server.Dispose();
        _end.Dispose();
    }

    [Fact]
    public async Task Its_own_page_gets_files_and_answers()
    {
        Assert.True(_page.IsLoopback);
        Assert.Equal("the page", await _client.GetStringAsync(_page));
        Assert.EndsWith("{é}\n", await (await _client.SendAsync(Call("é"))).Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/", HttpStatusCode.Forbidden)]
    [InlineData("/00000000000000000000000000000000/", HttpStatusCode.Forbidden)]
    [InlineData("Apparat.dll", HttpStatusCode.NotFound)]
    [InlineData("call", HttpStatusCode.NotFound)]
    public async Task Other_addresses_are_refused(string path, HttpStatusCode status) =>
        Assert.Equal(status, (await _client.GetAsync(new Uri(_page, path))).StatusCode);

    [Theory]
    [InlineData("Origin", "http://elsewhere.invalid")]
    [InlineData("Origin", "null")]
    [InlineData("Origin", null)]
    [InlineData("Host", "elsewhere.invalid")]
    [InlineData("Host", "127.0.0.1")]
    public async Task A_call_from_another_page_does_not_reach_the_engine(string header, string? value)
    {
        using var call = Call("x");
        call.Headers.Remove(header);
        if (value is not null)
            call.Headers.Add(header, value);

        Assert.False((await _client.SendAsync(call)).IsSuccessStatusCode);
        Assert.False(_started.Task.IsCompleted);
    }

    [Fact]
    public async Task Long_work_reports_progress_and_ends_when_the_page_hangs_up()
    {
        using (var response = await _client.SendAsync(Call("long"), HttpCompletionOption.ResponseHeadersRead))
        {
            using var lines = new StreamReader(await response.Content.ReadAsStreamAsync());
            while (await lines.ReadLineAsync() is var line and not "0.5")
                Assert.Equal("0", line);
        }

        await _cancelled.Task.WaitAsync(TimeSpan.FromMinutes(2));
    }

    [Fact]
    public void A_second_server_takes_the_next_port_and_another_secret()
    {
        Assert.Contains(
            "--port",
            Assert.Throws<UsageException>(() => SiteServer.Start(OnePage, Answer, [_page.Port])).Message,
            StringComparison.Ordinal
        );
        using var second = SiteServer.Start(OnePage, Answer, FreePorts().Prepend(_page.Port));
        Assert.NotEqual(_page.AbsolutePath, new Uri(second.Address).AbsolutePath);
    }

    private static IEnumerable<int> FreePorts() =>
        Enumerable
            .Range(0, 10)
            .Select(_ =>
            {
                using var listener = new TcpListener(IPAddress.Loopback, 0);
                listener.Start();
                return ((IPEndPoint)listener.LocalEndpoint).Port;
            });

    private HttpRequestMessage Call(string text) =>
        new(HttpMethod.Post, new Uri(_page, "call"))
        {
            Content = new StringContent(text),
            Headers = { { "Origin", _page.GetLeftPart(UriPartial.Authority) } },
        };

    private string Answer(string request, Action<double> progress, CancellationToken cancel)
    {
        _started.TrySetResult();
        progress(0.5);
        if (request == "long" && cancel.WaitHandle.WaitOne())
            _cancelled.SetResult();
        return $"{{{request}}}";
    }
}
