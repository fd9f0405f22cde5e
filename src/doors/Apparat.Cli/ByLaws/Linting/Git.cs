using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace Apparat.Cli;

/// <summary>Runs git in a folder.</summary>
internal sealed class Git(string folder)
{
    // Git gives these to its hooks. With them it would take any folder for the top of that one repository.
    private static readonly string[] OfOneRepository = ["GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_PREFIX"];

    /// <exception cref="UsageException">There is no git, or it has refused.</exception>
    public byte[] Bytes(params string[] arguments) =>
        Run(arguments) is var result && result.Code == 0 ? result.Output : throw new UsageException($"git: {result.Error.Trim()}");

    /// <inheritdoc cref="Bytes"/>
    public string Text(params string[] arguments) => AsText(Bytes(arguments));

    /// <summary>What git prints; null if it has no answer.</summary>
    public string? TryText(params string[] arguments) => Run(arguments) is (0, var output, _) ? AsText(output) : null;

    private static string AsText(byte[] output) => Encoding.UTF8.GetString(output).TrimEnd('\n');

    private (int Code, byte[] Output, string Error) Run(string[] arguments)
    {
        var start = new ProcessStartInfo("git", ["-C", folder, .. arguments])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var name in OfOneRepository)
            start.Environment.Remove(name);
        try
        {
            using var git = Process.Start(start)!;
            var (output, error) = git.ReadAllBytes();
            return (git.WaitForExitStatus().ExitCode, output, Encoding.UTF8.GetString(error));
        }
        catch (Win32Exception e)
        {
            throw new UsageException($"--changed-since needs git, which does not start: {e.Message}");
        }
    }
}
