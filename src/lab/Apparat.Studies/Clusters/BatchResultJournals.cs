using System.Security.Cryptography;
using System.Text;

namespace Apparat.Studies;

/// <summary>
/// The results in a shared folder. Each start of a task appends to a file of its own, so no lock has to work across machines. An entry counts
/// once its checksum is right: a node may die while writing, and a network folder may show a file's length before its contents.
/// </summary>
internal sealed class BatchResultJournals
{
    public const string Extension = ".results";

    private readonly Dictionary<string, long> _readUpTo = [];
    private readonly Dictionary<string, (string File, long Offset)> _places = [];

    /// <summary>Adds an entry: its length, its checksum, its key and its data.</summary>
    public static void Append(string file, string key, byte[] data)
    {
        byte[] entry = [.. Encoding.UTF8.GetBytes(key), 0, .. data];
        // NFS shows other machines what was written only when the file is closed.
        using var stream = new FileStream(file, FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
        stream.Write([.. BitConverter.GetBytes(entry.Length), .. SHA256.HashData(entry), .. entry]);
        DiskFlusher.Flush(stream);
    }

    public bool Has(string key) => _places.ContainsKey(key);

    /// <summary>Notes the new entries in a folder and below it, of all tasks or of one.</summary>
    public void Scan(string folder, int? task = null)
    {
        foreach (
            var file in Directory.EnumerateFiles(folder, $"{(task is null ? "" : $"{task}-")}*{Extension}", SearchOption.AllDirectories)
        )
        {
            using var reader = Open(file, _readUpTo.GetValueOrDefault(file));
            while (Next(reader) is var (key, _))
            {
                _places.TryAdd(key, (file, _readUpTo.GetValueOrDefault(file)));
                _readUpTo[file] = reader.BaseStream.Position;
            }
        }
    }

    public byte[] Read(string key)
    {
        var (file, offset) = _places[key];
        using var reader = Open(file, offset);
        return Next(reader)?.Data ?? throw new IOException($"{file} has changed since it was written. Start the command again.");
    }

    private static BinaryReader Open(string file, long offset) =>
        new(new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite) { Position = offset });

    private static (string Key, byte[] Data)? Next(BinaryReader reader)
    {
        var room = reader.BaseStream.Length - reader.BaseStream.Position - sizeof(int) - SHA256.HashSizeInBytes;
        if (room <= 0 || reader.ReadInt32() is not (> 0 and var length) || length > room)
            return null;
        var (checksum, entry) = (reader.ReadBytes(SHA256.HashSizeInBytes), reader.ReadBytes(length));
        if (!checksum.AsSpan().SequenceEqual(SHA256.HashData(entry)))
            return null;
        var end = Array.IndexOf(entry, (byte)0);
        return (Encoding.UTF8.GetString(entry, 0, end), entry[(end + 1)..]);
    }
}
