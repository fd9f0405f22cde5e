using System.Diagnostics;

namespace Apparat.Tests.Clusters;

/// <summary>The four nodes of <c>tests/slurm-cluster</c>. They end with this process, however it ends, because their input closes.</summary>
public sealed class TestCluster : IAsyncLifetime
{
    /// <summary>Only reached if something hangs.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);
    private static readonly string Script = Path.Combine(Golden.Root, "tests", "slurm-cluster");

    // Sockets lie in it, and their paths may have only 107 bytes.
    private readonly string _folder = $"/tmp/apparat-slurm-{Path.GetRandomFileName()}";
    private Process? _server;

    /// <summary>Why there is no cluster; null if it is ready.</summary>
    public string? Obstacle { get; private set; } = "Slurm needs Linux.";

    /// <summary>With this setting, Slurm's commands wait only a few seconds for an answer.</summary>
    internal string Impatient => $"SLURM_CONF={_folder}/impatient.conf";

    public async ValueTask InitializeAsync()
    {
        if (!OperatingSystem.IsLinux())
            return;
        Directory.CreateDirectory(_folder);
        _server = Process.Start(
            new ProcessStartInfo(Script, ["serve", _folder])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        var first = await _server.StandardOutput.ReadLineAsync();
        Obstacle = first == "ready" ? null : $"No test cluster: {first}\n{await _server.StandardOutput.ReadToEndAsync()}";
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is null)
            return;
        _server.StandardInput.Close();
        await _server.WaitForExitAsync();
        _server.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Starts a command on the login node.</summary>
    internal (int Id, Task<Said> End) Start(string folder, params string[] command)
    {
        var start = new ProcessStartInfo(Script, ["in", _folder, .. command])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["APPARAT_STORE"] = Path.Combine(folder, "store") },
        };
        var process = Process.Start(start)!;
        return (process.Id, End());

        async Task<Said> End()
        {
            using (process)
            {
                using var limit = new CancellationTokenSource(Patience);
                await using var killing = limit.Token.Register(process.Kill);
                var (output, error) = await process.ReadAllTextAsync(CancellationToken.None);
                await process.WaitForExitAsync(CancellationToken.None);
                return new(process.ExitCode, output, error);
            }
        }
    }

    internal async Task<string> Shell(string line) => (await Start(_folder, "bash", "-c", line).End).Out.Trim();

    internal async Task Until(string line, string prints)
    {
        for (var waited = Stopwatch.StartNew(); await Shell(line) is var said && said != prints; await Task.Delay(300))
            Assert.True(waited.Elapsed < Patience, $"{line} still prints: {said}");
    }

    /// <summary>Tasks on this node will run without getting anywhere, so that a test need not hurry.</summary>
    internal void Stall(string node) => File.WriteAllText(Path.Combine(_folder, $"stall-{node}"), "");

    internal void Release(string node) => File.Delete(Path.Combine(_folder, $"stall-{node}"));

    /// <summary>Ends all processes of a node, and tells the controller, which would take five minutes to notice.</summary>
    internal async Task Kill(string node)
    {
        await _server!.StandardInput.WriteLineAsync($"kill {node}");
        await _server.StandardOutput.ReadLineAsync();
        await Shell($"scontrol update nodename={node} state=down reason=killed");
    }
}
