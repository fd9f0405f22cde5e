using System.Runtime.InteropServices;

namespace Apparat.Files;

/// <summary>Makes sure that a file is on its disk. On Linux and macOS, .NET's own flush keeps quiet when that fails.</summary>
internal static class DiskFlusher
{
    private const int Interrupted = 4;
    private const int NotForThisFile = 22;

    private static int NotSupported => OperatingSystem.IsMacOS() ? 45 : 95;

    /// <exception cref="IOException">The disk is full or faulty.</exception>
    public static void Flush(FileStream stream)
    {
        stream.Flush();
        if (OperatingSystem.IsLinux() || OperatingSystem.IsMacOS())
            Sync(stream);
        // macOS also empties the disk's own cache for this.
        if (!OperatingSystem.IsLinux())
            stream.Flush(flushToDisk: true);
    }

    private static void Sync(FileStream stream)
    {
        int error;
        do error = FSync(stream.SafeFileHandle) == 0 ? 0 : Marshal.GetLastPInvokeError();
        while (error == Interrupted);
        if (error is not (0 or NotForThisFile) && error != NotSupported)
            throw new IOException($"{Marshal.GetPInvokeErrorMessage(error)}.");
    }

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int FSync(SafeHandle file);
}
