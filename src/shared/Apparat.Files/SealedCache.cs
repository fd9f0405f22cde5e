using System.Security.Cryptography;
using System.Text;

namespace Apparat.Files;

/// <summary>
/// The files of one extension in a folder, as a cache. Each begins with a seal over its name, its origin and its content, so that one
/// that is damaged, renamed or stale counts as not there.
/// </summary>
internal sealed class SealedCache(string folder, string extension)
{
    private const int SealLength = 2 * HMACSHA256.HashSizeInBytes;

    public FileInfo[] ListFiles() => Directory.Exists(folder) ? new DirectoryInfo(folder).GetFiles($"*{extension}") : [];

    /// <summary>Whether there is a file; its seal may still be broken.</summary>
    public bool Has(string name) => File.Exists(PathOf(name));

    /// <summary>Null unless the entry is whole and was written with the same origin.</summary>
    public T? Read<T>(string name, string origin, Func<Stream, T?> read)
        where T : class
    {
        if (!Has(name))
            return null;
        try
        {
            using var stream = new FileStream(PathOf(name), FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete, 1 << 16);
            var stated = new byte[SealLength];
            stream.ReadExactly(stated);
            if (!stated.AsSpan().SequenceEqual(SealOf(HMACSHA256.HashData(KeyOf(name, origin), stream))))
                return null;
            stream.Position = SealLength;
            return read(stream);
        }
        catch (Exception e) when (e is IOException or ArgumentException or UnauthorizedAccessException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Adds or replaces an entry, and returns its bytes. The origin names whatever its content depends on.</summary>
    /// <exception cref="IOException">The folder cannot be written to.</exception>
    public long Write(string name, string origin, Action<Stream> write)
    {
        WholeFile.Write(
            PathOf(name),
            stream =>
            {
                stream.Write(new byte[SealLength]);
                using var sum = new HMACSHA256(KeyOf(name, origin));
                using (var summed = new CryptoStream(stream, sum, CryptoStreamMode.Write, leaveOpen: true))
                    write(summed);
                stream.Position = 0;
                stream.Write(SealOf(sum.Hash));
            },
            lasting: false
        );
        return new FileInfo(PathOf(name)).Length;
    }

    /// <summary>Removes the entries unused for longest, until the others weigh no more than this.</summary>
    public void Prune(long most, Func<FileInfo, long> weigh)
    {
        var weight = 0L;
        foreach (var file in ListFiles().OrderByDescending(file => file.LastAccessTimeUtc))
        {
            weight += weigh(file);
            if (weight > most)
                file.Delete();
        }
        if (Directory.Exists(folder))
            WholeFile.RemoveUnfinished(folder);
    }

    /// <summary>Removes every entry; other files in the folder stay.</summary>
    public void Clear() => Prune(0, _ => 1);

    private string PathOf(string name) => Path.Combine(folder, name + extension);

    private static byte[] KeyOf(string name, string origin) => Encoding.UTF8.GetBytes($"{name}\0{origin}");

    private static byte[] SealOf(ReadOnlySpan<byte> hash) => Encoding.ASCII.GetBytes(Convert.ToHexStringLower(hash));
}
