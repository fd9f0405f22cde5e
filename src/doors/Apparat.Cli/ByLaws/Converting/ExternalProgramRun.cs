using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;

namespace Apparat.Cli;

/// <summary>One call of another program, in a private folder that is deleted afterwards. The user's file names never reach it.</summary>
internal sealed class ExternalProgramRun(string program, TimeSpan patience) : IDisposable
{
    private const int MostTries = 20;

    private readonly DirectoryInfo folder = TemporaryFolder.Create("apparat-");
    private readonly ConcurrentQueue<string> complaints = [];

    /// <summary>What the program wrote to its standard error.</summary>
    public IEnumerable<string> Complaints => complaints;

    /// <summary>Looks on the PATH, then where the installers for Windows and macOS put the program. Null if it is not there.</summary>
    public static ExternalProgramRun? Of(string name, params string[] usualFolders)
    {
        var applications = Environment.GetFolderPath(Environment.SpecialFolder.ProgramFiles);
        var found = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Concat(usualFolders.Select(usual => Path.Combine(applications, usual)))
            .Where(Path.IsPathFullyQualified)
            .Select(place => Path.Combine(place, OperatingSystem.IsWindows() ? name + ".exe" : name))
            .FirstOrDefault(File.Exists);
        return found is null ? null : new(found, TimeSpan.FromMinutes(2));
    }

    public string PathOf(string name) => Path.Combine(folder.FullName, name);

    public void Put(string name, byte[] bytes)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllBytes(PathOf(name), bytes);
    }

    /// <summary>The file that the program wrote; no bytes if it failed, and null if it could not be started.</summary>
    /// <exception cref="TimeoutException">It took too long and was ended.</exception>
    public byte[]? Make(string output, string[] arguments, CancellationToken cancel)
    {
        using var process = Start(arguments);
        if (process is null)
            return null;
        process.StandardInput.Close();
        process.BeginOutputReadLine();
        process.ErrorDataReceived += (_, line) => complaints.Enqueue(line.Data ?? "");
        process.BeginErrorReadLine();
        // The folder goes first: ending a program takes a while, and a second Ctrl-C leaves no time afterwards.
        using var onCancel = cancel.Register(() =>
        {
            Dispose();
            process.Kill(entireProcessTree: true);
        });
        if (!process.WaitForExit(patience))
        {
            process.Kill(entireProcessTree: true);
            throw new TimeoutException($"{Path.GetFileName(program)} took too long.");
        }
        cancel.ThrowIfCancellationRequested();
        // The last lines of a program that failed may still be on their way.
        if (process.ExitCode != 0)
            process.WaitForExitAsync(cancel).Wait(TimeSpan.FromSeconds(1), cancel);
        var isMade = process.ExitCode == 0 && new FileInfo(PathOf(output)) is { Exists: true, Length: <= DocumentReader.MostBytes };
        return isMade ? File.ReadAllBytes(PathOf(output)) : [];
    }

    public void Dispose()
    {
        for (var tries = 0; tries < MostTries && Directory.Exists(folder.FullName); tries++)
        {
            try
            {
                folder.Delete(recursive: true);
            }
            catch (IOException)
            {
                // A program that was just ended may still write or hold a file.
                Thread.Sleep(TimeSpan.FromMilliseconds(20));
            }
        }
    }

    private Process? Start(string[] arguments)
    {
        try
        {
            return Process.Start(
                new ProcessStartInfo(program, arguments)
                {
                    WorkingDirectory = folder.FullName,
                    UseShellExecute = false,
                    RedirectStandardInput = true,
                    RedirectStandardOutput = true,
                    RedirectStandardError = true,
                    // On a busy computer Tesseract's threads mostly wait for each other.
                    Environment = { ["OMP_THREAD_LIMIT"] = "1", ["TMPDIR"] = folder.FullName },
                }
            );
        }
        catch (Win32Exception)
        {
            return null;
        }
    }
}
