namespace Apparat.Files;

/// <summary>Reads users' files, up to a size limit.</summary>
internal static class InputFile
{
    /// <summary>The bytes of a file; a few more than may be read tell its reader that it is too long, without taking it into memory.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static byte[] Read(string path)
    {
        using var stream = File.OpenRead(path);
        return Read(stream);
    }

    /// <summary>The same of what comes in by a stream.</summary>
    public static byte[] Read(Stream stream, int mostBytes = TextFile.MostBytes)
    {
        var expected = stream.CanSeek ? (int)Math.Clamp(stream.Length - stream.Position, 0, mostBytes) : 0;
        using var bytes = new MemoryStream(expected);
        Span<byte> buffer = stackalloc byte[1 << 14];
        for (int n; bytes.Length <= mostBytes && (n = stream.Read(buffer)) > 0; )
            bytes.Write(buffer[..n]);
        return bytes.Length == bytes.Capacity ? bytes.GetBuffer() : bytes.ToArray();
    }

    /// <summary>The same of a file that another program has open for writing, as Word does while it shows a document.</summary>
    internal static byte[] ReadShared(string path, int mostBytes)
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        return Read(stream, mostBytes);
    }

    /// <summary>Finds files by names seen from a folder; null for what is not there or lies outside.</summary>
    /// <param name="folder">The folder, by its full path.</param>
    public static Func<string, byte[]?> Beside(string folder)
    {
        // The root of a disk ends with a separator as it is.
        var within = folder.TrimEnd(Path.DirectorySeparatorChar) + Path.DirectorySeparatorChar;
        return name =>
            !name.Contains('\0')
            && Path.GetFullPath(Path.Combine(folder, name)) is var file
            && file.StartsWith(within, StringComparison.Ordinal)
            && File.Exists(file)
                ? Read(file)
                : null;
    }
}
