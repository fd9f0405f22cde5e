using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Apparat.Training;
using Apparat.Training.Fetching;

namespace Apparat.Tests.ByLaws;

public sealed class TrainingFetchFacts : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("apparat-test-").FullName;
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<string> _asked = new();
    private readonly CancellationTokenSource _ctrlC = new();
    private readonly StringWriter _log = new();

    public TrainingFetchFacts()
    {
        _server.Start();
        _ = Task.Run(ServeAsync);
    }

    private string Address => $"http://{_server.LocalEndpoint}/";

    private IEnumerable<string> Saved => Directory.GetFiles($"{_folder}/docs").Select(file => Path.GetFileName(file));

    public void Dispose()
    {
        _server.Dispose();
        _ctrlC.Dispose();
        _log.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    // The path of a document says what the server does with it.
    private async Task ServeAsync()
    {
        while (true)
        {
            using var client = await _server.AcceptTcpClientAsync();
            using var request = new StreamReader(client.GetStream());
            var path = (await request.ReadLineAsync())!.Split(' ')[1];
            while (await request.ReadLineAsync() is [_, ..]) { }
            _asked.Enqueue(path);
            var (status, body, lost) = Path.GetFileName(path) switch
            {
                "gone" => (404, "Not found", 0),
                "busy" => (429, "", 0),
                "large" => (200, "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n", 0),
                "cut" or "interrupted" => (200, "The ru", 4),
                _ => (200, "The rules.", 0),
            };
            if (path.EndsWith("interrupted", StringComparison.Ordinal))
                await _ctrlC.CancelAsync();
            var reply = $"HTTP/1.1 {status} X\r\nConnection: close\r\nContent-Length: {body.Length + lost}\r\n\r\n{body}";
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(reply));
        }
    }

    private void List(params string[] paths)
    {
        File.WriteAllText($"{_folder}/labels.tsv", "");
        File.WriteAllLines(
            $"{_folder}/sources.tsv",
            paths.Select((path, n) => $"{n}.md\tclub/site\t{path}\tabc\ttrain").Prepend("heading")
        );
    }

    private int Fetch() => FetchCommand.Run([_folder, "--from", Address], _log);

    [Fact]
    public void It_asks_for_the_escaped_path_at_the_commit_and_skips_what_is_there()
    {
        List("our rules/Café #1 100%?.md");

        Assert.Equal((0, 0), (Fetch(), Fetch()));

        Assert.Equal(["/club/site/abc/our%20rules/Caf%C3%A9%20%231%20100%25%3F.md"], _asked);
        Assert.Equal("The rules.", File.ReadAllText($"{_folder}/docs/0.md"));
    }

    [Fact]
    public void It_names_what_it_could_not_get_and_saves_only_whole_documents()
    {
        List("gone", "large", "cut", "fine");

        Assert.Equal(1, Fetch());

        Assert.Equal(["3.md"], Saved);
        Assert.Contains("0.md: the server answered 404.", _log.ToString(), StringComparison.Ordinal);
        Assert.Contains("1.md: the server sent a Git LFS pointer", _log.ToString(), StringComparison.Ordinal);
        Assert.Contains($"2.md from {Address}club/site/abc/cut", _log.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("busy", "Wait half an hour")]
    [InlineData("interrupted", "Stopped. Run the same command")]
    public async Task It_stops_when_the_server_or_the_user_says_so(string path, string said)
    {
        List(path);

        Assert.Equal(FetchResult.Stopped, await new Fetcher(new(_folder), new(Address), _log).FetchAsync(_ctrlC.Token));

        Assert.Empty(Saved);
        Assert.Contains(said, _log.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a.md\tclub/site\ta.md\tabc\ttset", "sources.tsv:2: a line needs")]
    [InlineData("rules/a.md\tclub/site\ta.md\tabc\ttest", "sources.tsv:2: \"rules/a.md\" is no plain file name.")]
    public void A_bad_line_in_the_list_is_named(string line, string said)
    {
        List();
        File.AppendAllText($"{_folder}/sources.tsv", line);

        Assert.Equal(2, Fetch());

        Assert.Contains(said, _log.ToString(), StringComparison.Ordinal);
    }
}
