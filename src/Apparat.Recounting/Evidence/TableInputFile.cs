using System.Text;

namespace Apparat.Recounting.Evidence;

/// <summary>A file on a disk or in a browser.</summary>
internal sealed record TableInputFile(string Name, Func<Stream> Open)
{
    private static readonly string[] TableEndings = [".csv", ".tsv", ".tab"];
    private static readonly string[] WorkbookEndings = [".xlsx", ".xlsm", ".xls"];

    /// <summary>The table of a recount that it stands for, if it has another name.</summary>
    public string Table { get; init; } = Name;

    /// <summary>Whether the user named it as the one with the ballots.</summary>
    public bool IsChosen { get; init; }

    public bool IsWorkbook => HasEnding(WorkbookEndings);

    /// <summary>Excel keeps a file that starts with ~$ beside an open workbook.</summary>
    public bool IsTable =>
        (IsWorkbook || HasEnding(TableEndings)) && !Name.StartsWith("~$", StringComparison.Ordinal) && !Name.StartsWith('.');

    /// <summary>A spreadsheet program keeps a file open for writing while it shows it.</summary>
    public static TableInputFile At(string path) =>
        new(Path.GetFileName(path), () => new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

    public static TableInputFile Of(string name, byte[] bytes) => new(name, () => new MemoryStream(bytes));

    public static TableInputFile Pasted(string text) => Of("the pasted table", Encoding.UTF8.GetBytes(text));

    public static IEnumerable<TableInputFile> In(string folder) =>
        Directory.Exists(folder) ? Directory.EnumerateFiles(folder).Order(StringComparer.Ordinal).Select(At) : [];

    /// <summary>With the tables of its subfolders, since a publisher may keep one for each year or vote.</summary>
    public static IEnumerable<TableInputFile> Below(string folder) =>
        from path in Directory
            .EnumerateFiles(folder, "*", new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 3 })
            .Order(StringComparer.Ordinal)
        let name = Path.GetRelativePath(folder, path).Replace('\\', '/')
        where !name.Contains('/') || (At(path).IsTable && !name.StartsWith($"{RecountFileLoader.Before}/", StringComparison.Ordinal))
        select new TableInputFile(name, At(path).Open);

    public bool Is(string table) => Table.Equals(table, StringComparison.OrdinalIgnoreCase);

    private bool HasEnding(string[] endings) => endings.Contains(Path.GetExtension(Name), StringComparer.OrdinalIgnoreCase);
}
