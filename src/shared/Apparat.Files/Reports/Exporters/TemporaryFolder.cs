namespace Apparat.Files;

/// <summary>A private folder for the files that another program reads and writes.</summary>
internal static class TemporaryFolder
{
    /// <exception cref="IOException">It cannot be made. The message is the advice.</exception>
    public static DirectoryInfo Create(string prefix)
    {
        try
        {
            return Directory.CreateTempSubdirectory(prefix);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var variable = OperatingSystem.IsWindows() ? "TMP" : "TMPDIR";
            throw new IOException($"set {variable} to a folder for temporary files, since {Path.GetTempPath()} is missing or read-only", e);
        }
    }
}
