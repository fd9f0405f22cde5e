using System.Text;
using System.Text.Unicode;

namespace Apparat.Files;

/// <summary>Opens files of tables within their limits, and collects what is wrong with them.</summary>
internal class TableLoader(CancellationToken cancel)
{
    private const string OtherLetters = " On the command line, you can name its encoding instead: --encoding windows-1250.";

    private readonly Dictionary<TableInputFile, string?> _texts = [];

    // A pipe gives its bytes only once.
    private readonly Dictionary<TableInputFile, byte[]> _piped = [];

    /// <summary>That of the files that are not in UTF-8; null to guess.</summary>
    public Encoding? Encoding { get; init; }

    public TableLimits Limits { get; init; } = TableLimits.OfVotes;

    public CancellationToken Cancel => cancel;

    /// <summary>The sheets that were not read because their workbook hides them.</summary>
    public List<string> HiddenSheets { get; } = [];

    public Diagnostics Diagnostics { get; } = new();

    /// <summary>Lets go of a file's text. It is read again if it is needed.</summary>
    public void Forget(TableInputFile file) => _texts.Remove(file);

    /// <summary>Null, with an error, if the file is no text or too large.</summary>
    public string? Text(TableInputFile file) => _texts.TryGetValue(file, out var text) ? text : _texts[file] = Decode(file);

    /// <summary>By its content, whatever it is called.</summary>
    public bool IsWorkbook(TableInputFile file)
    {
        using var stream = Open(file);
        Span<byte> start = stackalloc byte[4];
        return TableInputFile.BeginsWorkbook(start[..stream.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)]);
    }

    /// <summary>Null, with an error, if the file is too large.</summary>
    public byte[]? Bytes(TableInputFile file)
    {
        using var stream = Open(file);
        var length = stream.Length;
        if (length <= Limits.Bytes)
        {
            // A buffer that grows takes four times the room.
            var bytes = length > 0 ? new BinaryReader(stream).ReadBytes((int)length) : InputFile.Read(stream, Limits.Bytes);
            if (bytes.Length <= Limits.Bytes)
                return bytes;
        }
        RefuseAsTooLarge(file, $"is larger than {Limits.Bytes >> 20} MB");
        return null;
    }

    /// <summary>False, with an error, if a file has too many rows or cells.</summary>
    public bool Admits(TableInputFile file, long rows, long cells)
    {
        cancel.ThrowIfCancellationRequested();
        if (rows <= Limits.Rows && cells <= Limits.Cells)
            return true;
        RefuseAsTooLarge(
            file,
            $"has more than {(rows > Limits.Rows ? Writing.Count(Limits.Rows, "row") : Writing.Count(Limits.Cells, "cell"))}"
        );
        return false;
    }

    /// <summary>False, with an error, if a workbook is too large once it is unpacked.</summary>
    public bool Admits(TableInputFile file, long unpackedBytes)
    {
        if (unpackedBytes > Limits.UnpackedBytes)
            RefuseAsTooLarge(file, $"unpacks to more than {Limits.UnpackedBytes >> 20} MB");
        return unpackedBytes <= Limits.UnpackedBytes;
    }

    public void RefuseAsTooLarge(TableInputFile file, string excess) =>
        Diagnostics.Error("APP101", new(file.Name, 1, 1, 1), $"This file {excess}, the most that {Limits.Purpose}.", repair: Limits.Repair);

    private Stream Open(TableInputFile file)
    {
        if (_piped.TryGetValue(file, out var bytes))
            return new MemoryStream(bytes);
        var stream = file.Open();
        if (stream.CanSeek)
            return stream;
        using (stream)
            return new MemoryStream(_piped[file] = InputFile.Read(stream, Limits.Bytes));
    }

    protected virtual string? Decode(TableInputFile file)
    {
        if (Bytes(file) is not { } bytes)
            return null;
        var isUnicode = Encoding is null || bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] || Utf8.IsValid(bytes);
        return TextFile.OfAnySize(
            file.Name,
            isUnicode ? bytes : Encoding.Convert(Encoding!, Encoding.UTF8, bytes),
            Diagnostics,
            OtherLetters
        );
    }
}
