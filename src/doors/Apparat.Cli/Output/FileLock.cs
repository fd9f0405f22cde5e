using System.Diagnostics;

namespace Apparat.Cli;

/// <summary>
/// Lets one command at a time check and replace some files. The lock is an open file, and not the file itself, so the system frees it
/// when its command ends in any way.
/// </summary>
internal static class FileLock
{
    public const string OfMeetings = ".apparat-meetings.lock";

    private const int MostDenials = 100;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(15);

    /// <summary>Null where no file can be made. Then no meeting can be saved either, but one can still be shown.</summary>
    /// <exception cref="UsageException">Another command keeps it too long.</exception>
    public static IDisposable? ForMeetingsIn(string folder, CancellationToken cancel) =>
        Take(Path.Combine(folder, OfMeetings), $"a meeting in {folder}", cancel);

    /// <summary>Null for a device, and where no file can be made. Writing will then say why.</summary>
    /// <exception cref="UsageException">Another command keeps it too long.</exception>
    public static IDisposable? For(string file)
    {
        if (WholeFile.IsDevice(file))
            return null;
        var target = Path.Exists(file) ? SafeFileSaver.Target(file) : new(file);
        // Some systems take "Report" and "report" for one file.
        var name = WholeFile.NameOfUnfinished($"lock-{Fingerprint.Of(target.Name.ToUpperInvariant())}");
        return Take(Path.Combine(target.DirectoryName ?? "", name), file, CancellationToken.None);
    }

    private static FileStream? Take(string lockFile, string what, CancellationToken cancel)
    {
        var (start, denials) = (Stopwatch.GetTimestamp(), 0);
        while (Stopwatch.GetElapsedTime(start) < LongestWait)
        {
            try
            {
                Directory.CreateDirectory(Path.GetDirectoryName(lockFile)!);
                return new(lockFile, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, 1, FileOptions.DeleteOnClose);
            }
            catch (Exception e) when (IsHeld(e) || (MayBeClosing(e) && denials < MostDenials))
            {
                denials = IsHeld(e) ? 0 : denials + 1;
                cancel.WaitHandle.WaitOne(Pause);
                cancel.ThrowIfCancellationRequested();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                return null;
            }
        }
        throw new UsageException($"Another command is still saving {what}. Nothing was changed. Try again when it has ended.");
    }

    // Windows denies access to a file that is being deleted (dotnet/runtime 61395). Only a folder that is write-protected goes on denying it.
    private static bool MayBeClosing(Exception e) => e is UnauthorizedAccessException && OperatingSystem.IsWindows();

    // EWOULDBLOCK on Linux and on macOS, and a sharing violation on Windows.
    private static bool IsHeld(Exception e) => e is IOException { HResult: 11 or 35 or unchecked((int)0x80070020) };
}
