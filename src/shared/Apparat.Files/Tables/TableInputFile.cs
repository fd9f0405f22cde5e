using System.Text;

namespace Apparat.Files;

/// <summary>A file on a disk or in a browser.</summary>
internal sealed record TableInputFile(string Name, Func<Stream> Open)
{
    /// <summary>The table of a recount that it stands for, if it has another name.</summary>
    public string Table { get; init; } = Name;

    /// <summary>Whether the user named it as the one with the ballots.</summary>
    public bool IsChosen { get; init; }

    public bool IsNamedAsWorkbook => HasEnding(".xlsx", ".xlsm", ".xls", ".ods");

    /// <summary>Whether it is read with the other tables of its folder. Excel keeps a file that starts with ~$ beside an open workbook.</summary>
    public bool IsTable =>
        HasEnding(".xlsx", ".xlsm", ".xls", ".csv", ".tsv", ".tab")
        && !Name.StartsWith("~$", StringComparison.Ordinal)
        && !Name.StartsWith('.');

    /// <summary>A spreadsheet program keeps a file open for writing while it shows it.</summary>
    public static TableInputFile At(string path) =>
        new(Path.GetFileName(path), () => new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

    public static TableInputFile Of(string name, byte[] bytes) => new(name, () => new MemoryStream(bytes));

    public static TableInputFile Pasted(string text) => Of("the pasted table", Encoding.UTF8.GetBytes(text));

    public static IEnumerable<TableInputFile> In(string folder) =>
        Directory.Exists(folder) ? Directory.EnumerateFiles(folder).Order(StringComparer.Ordinal).Select(At) : [];

    /// <summary>Whether a file begins as a workbook does: as a ZIP archive, or in one of the formats of Excel before 2007.</summary>
    public static bool BeginsWorkbook(ReadOnlySpan<byte> start) =>
        start is [0x50, 0x4B, 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..] or [9, 0 or 2 or 4 or 8, 4 or 6 or 8 or 16, 0, ..];

    public bool Is(string table) => Table.Equals(table, StringComparison.OrdinalIgnoreCase);

    /// <summary>The same file, which can be opened again even if it is a pipe.</summary>
    public TableInputFile Rereadable(TableLimits limits)
    {
        using var stream = Open();
        return stream.CanSeek ? this : this with { Open = Of(Name, InputFile.Read(stream, limits.Bytes)).Open };
    }

    public bool HasEnding(params string[] endings) => endings.Contains(Path.GetExtension(Name), StringComparer.OrdinalIgnoreCase);
}
