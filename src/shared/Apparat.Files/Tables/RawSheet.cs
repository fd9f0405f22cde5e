namespace Apparat.Files;

/// <summary>The cells of a CSV file or of one sheet of a workbook, before anything is known of their layout.</summary>
/// <param name="File">Where it comes from.</param>
/// <param name="Name">Empty for a CSV file.</param>
/// <param name="Rows">Those that say anything.</param>
/// <param name="Text">What messages quote, line by line.</param>
internal sealed record RawSheet(TableInputFile File, string Name, List<(int Line, string[] Cells)> Rows, Func<string> Text)
{
    /// <summary>A title and a few lines about an export may stand above the headings.</summary>
    public const int RowsAboveHeadings = 30;

    public int Width { get; } = Rows.Select(r => r.Cells.Length).DefaultIfEmpty().Max();

    /// <summary>Those that it was put together from, if any.</summary>
    public List<RawSheet> Parts { get; private init; } = [];

    /// <summary>Spreadsheets part cells so where a comma stands before the decimals. Then 1.200 may be twelve hundred.</summary>
    public bool HasSemicolons { get; init; }

    /// <summary>The main heading of a page, or else the one above this table; null if there is none.</summary>
    public string? PageTitle { get; init; }

    /// <summary>The lines of a page that follow this table, such as footnotes.</summary>
    public List<string> Notes { get; init; } = [];

    /// <inheritdoc cref="WebPage.HasUnreadStrikes"/>
    public bool HasUnreadStrikes { get; init; }

    /// <summary>Null unless its rows were put together from running text.</summary>
    public RunningText? Origin { get; init; }

    public SheetFormatting Look { get; init; } = new();

    public bool IsOfWorkbook { get; private init; }

    /// <summary>Whether its rows are the columns of the file.</summary>
    public bool IsTurned { get; init; }

    public string Said =>
        $"{File.Name}{(Name.Length == 0 ? "" : $", sheet \"{Name}\"")}{(IsTurned ? " (each column read as a line)" : "")}";

    public string this[int row, int column] => Rows[row].Cells is var cells && column < cells.Length ? cells[column] : "";

    /// <summary>None, with an error, if the file cannot be read.</summary>
    public static List<RawSheet> In(TableInputFile file, TableLoader loader, Func<string, bool> isHeading)
    {
        if (loader.IsWorkbook(file))
            return WorkbookReader.Sheets(file, loader).ConvertAll(sheet => sheet with { IsOfWorkbook = true });
        if (loader.Text(file) is not { } text)
            return [];
        if (JsonListReader.IsJson(file, text))
            return JsonListReader.Sheets(file, text, loader);
        if (IsWebPage(file, text) && text.Contains("<Workbook", StringComparison.Ordinal))
            return WorkbookReader.Refuse(file, loader, "This is a spreadsheet in the XML format of Excel 2003, which Apparat cannot read.");
        if (!IsWebPage(file, text) || !text.Contains("<table", StringComparison.OrdinalIgnoreCase))
            return CsvReader.Sheets(file, text, loader, isHeading);
        var page = WebTableReader.Read(file, text, loader);
        return page.With(page.Tables);
    }

    /// <summary>A sheet of a file that has no lines of its own to quote.</summary>
    public static RawSheet Of(TableInputFile file, string name, List<(int Line, string[] Cells)> rows) =>
        new(file, name, rows, () => CellText.Lines(rows));

    public static RawSheet MadeOf(List<RawSheet> parts, List<(int Line, string[] Cells)> rows)
    {
        var first = parts[0].File;
        var file = parts.TrueForAll(part => part.File == first) ? first : first with { Name = $"*{Path.GetExtension(first.Name)}" };
        return new(file, "", [.. rows], () => CellText.Lines(rows)) { Parts = parts, IsOfWorkbook = parts[0].IsOfWorkbook };
    }

    /// <summary>What tells some sheets from each other: their names, or those of their files.</summary>
    public static List<string> Labels(List<RawSheet> sheets)
    {
        if (sheets.TrueForAll(sheet => sheet.File == sheets[0].File))
            return sheets.ConvertAll(sheet => sheet.Name);
        var inOneFolder = sheets.DistinctBy(sheet => Path.GetDirectoryName(sheet.File.Name)).Count() == 1;
        return sheets.ConvertAll(sheet => Path.ChangeExtension(inOneFolder ? Path.GetFileName(sheet.File.Name) : sheet.File.Name, null));
    }

    /// <summary>The lines on how to read it ("# read as: day-first"), and an empty one for each other. A large file's text would fill the memory.</summary>
    public string Outline()
    {
        var remarks = Rows.TakeWhile(row => row.Cells[0].StartsWith('#'))
            .Take(RowsAboveHeadings)
            .Select(row => string.Join(',', row.Cells));
        return string.Join('\n', remarks.Append("…")) + new string('\n', Rows[^1].Line);
    }

    public static bool IsWebPage(TableInputFile file, string text) =>
        file.HasEnding(".html", ".htm") || text.AsSpan().TrimStart().StartsWith('<');
}

/// <summary>What is known of the text from which a list was put together.</summary>
/// <param name="Unread">The lines that tell of a seat, but belong to no row.</param>
/// <param name="IsAside">Whether the page has a table that comes before it, so that this list is read only if the user names it.</param>
internal sealed record RunningText(List<PageLine> Unread, bool IsAside)
{
    /// <summary>The people under other headings of the same list, of whose seats the page says nothing.</summary>
    public List<string> PassedOver { get; init; } = [];
}
