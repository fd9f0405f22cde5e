using System.ComponentModel;
using System.Diagnostics;

namespace Apparat.Bench;

/// <summary>What a process did. It has no code if its time ran out.</summary>
internal sealed record Finished(int? Code, string Output, TimeSpan Took);

/// <summary>Runs <c>dotnet</c> within a limit of processor time, which a busy machine does not use up.</summary>
internal static class Dotnet
{
    // For a process that waits for ever, and so computes nothing.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(20);

    /// <summary>The output of a command that must succeed.</summary>
    public static string Ask(string folder, params string[] words)
    {
        var run = Run(folder, words, Patience);
        return run.Code == 0 ? run.Output : throw new InvalidOperationException($"dotnet {string.Join(' ', words)} failed.\n{run.Output}");
    }

    public static Finished Run(string folder, string[] words, TimeSpan limit)
    {
        var start = new ProcessStartInfo("dotnet", words)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // A mutant may crash, or fill the memory.
            Environment = { ["DOTNET_DbgEnableMiniDump"] = "0", ["DOTNET_GCHeapHardLimit"] = "0x100000000" },
        };
        // No mutant may record golden files, reach the developer's model, or meet more samples than in ./test.
        foreach (var name in start.Environment.Keys.Where(name => name.StartsWith("APPARAT_", StringComparison.Ordinal)).ToList())
            start.Environment.Remove(name);

        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        process.BeginErrorReadLine();
        var output = process.StandardOutput.ReadToEndAsync();
        var (took, clock) = (TimeSpan.Zero, Stopwatch.StartNew());
        while (!process.WaitForExit(TimeSpan.FromMilliseconds(100)))
        {
            took = TimeOf(process) ?? took;
            if (took < limit && clock.Elapsed < limit + Patience)
                continue;
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            return new(null, output.Result, took);
        }
        return new(process.ExitCode, output.Result, took);
    }

    // A process that has ended no longer tells.
    private static TimeSpan? TimeOf(Process process)
    {
        try
        {
            return process.TotalProcessorTime;
        }
        catch (Exception e) when (e is InvalidOperationException or Win32Exception)
        {
            return null;
        }
    }
}
