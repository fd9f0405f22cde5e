using System.Diagnostics;

namespace Apparat.Cli;

/// <summary>
/// Lets one command at a time change the meetings of a folder. The lock is an open file, and not the file itself, so the system frees it
/// when its command ends in any way.
/// </summary>
internal static class FolderLock
{
    public const string Name = ".apparat-meetings.lock";

    private const int MostDenials = 100;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(15);

    /// <summary>Null where no file can be made. Then no meeting can be saved either, but one can still be shown.</summary>
    /// <exception cref="UsageException">Another command keeps it too long.</exception>
    public static IDisposable? Take(string folder, CancellationToken cancel)
    {
        var (start, denials) = (Stopwatch.GetTimestamp(), 0);
        while (Stopwatch.GetElapsedTime(start) < LongestWait)
        {
            try
            {
                return new FileStream(
                    Path.Combine(folder, Name),
                    FileMode.OpenOrCreate,
                    FileAccess.Write,
                    FileShare.None,
                    1,
                    FileOptions.DeleteOnClose
                );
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
        throw new UsageException(
            $"Another command is still saving a meeting in {folder}. Nothing was changed. Try again when it has ended."
        );
    }

    // Windows denies access to a file that is being deleted (dotnet/runtime 61395). Only a folder that is write-protected goes on denying it.
    private static bool MayBeClosing(Exception e) => e is UnauthorizedAccessException && OperatingSystem.IsWindows();

    // EWOULDBLOCK on Linux and on macOS, and a sharing violation on Windows.
    private static bool IsHeld(Exception e) => e is IOException { HResult: 11 or 35 or unchecked((int)0x80070020) };
}
