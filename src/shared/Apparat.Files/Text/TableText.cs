namespace Apparat.Files;

/// <summary>Reads every table, with any separator, any spelling of the headings, and titles or notes around the rows.</summary>
internal sealed class TableText
{
    // A title, a few lines about an export, empty rows: the headings stand below them.
    private const int RowsAboveHeadings = 30;
    private const int LongestHeading = 200;
    private static readonly char[] Separators = [',', ';', '\t', '|'];

    private readonly Dictionary<string, int> _places = [];
    private readonly ImmutableArray<DateNumberFormatDetector> _formats;

    private TableText(
        string file,
        string text,
        char separator,
        int headingLine,
        ImmutableArray<string> headings,
        IEnumerable<(int Line, string[] Cells)> rows
    )
    {
        (File, Lines, HeadingLine, Headings) = (file, [.. text.Split('\n')], headingLine, headings);
        // An empty line says nothing, and lacks nothing.
        ImmutableArray<(int Line, string[] Cells)> all = [.. rows];
        (Rows, EmptyRows) = (all.RemoveAll(r => Width(r.Cells) == 0), [.. all.Where(r => Width(r.Cells) == 0)]);
        for (var i = 0; i < headings.Length; i++)
            _places.TryAdd(KeyOf(headings[i]), i);
        var said = ReadingChoices.SaidIn(Lines);
        _formats =
        [
            .. headings.Select(
                (heading, i) =>
                    new DateNumberFormatDetector(
                        $"the column {heading}",
                        said,
                        () => Rows.Select(r => (r.Cells[i], r.Line)),
                        () => _formats,
                        separator == ';'
                    )
            ),
        ];
    }

    /// <summary>Its name as messages print it.</summary>
    public string File { get; }

    /// <summary>Its lines, for printing places.</summary>
    public ImmutableArray<string> Lines { get; }

    /// <summary>The line of the headings.</summary>
    public int HeadingLine { get; }

    /// <summary>The names of the columns as the file writes them.</summary>
    public ImmutableArray<string> Headings { get; }

    /// <summary>The rows that say anything, each with its line and a cell a column.</summary>
    public ImmutableArray<(int Line, string[] Cells)> Rows { get; }

    /// <summary>The rows of separators alone.</summary>
    public ImmutableArray<(int Line, string[] Cells)> EmptyRows { get; }

    /// <summary>Whether a file is a table by its name.</summary>
    public static bool IsNamed(string file) =>
        Array.Exists([".csv", ".tsv", ".tab"], ending => (file ?? "").EndsWith(ending, StringComparison.OrdinalIgnoreCase));

    /// <summary>Reads a table; null, with a diagnostic, if it lacks a heading or cannot be read.</summary>
    /// <param name="file">Its name.</param>
    /// <param name="text">Its text, as <see cref="TextFile"/> reads it.</param>
    /// <param name="diagnostics">For what is wrong with it.</param>
    /// <param name="needed">Headings it must have, in any letter case. Without any, the first row of words is the one of headings.</param>
    public static TableText? Read(string file, string text, Diagnostics diagnostics, params IReadOnlyList<string> needed)
    {
        var stated = Stated(text);
        var tried = (stated is { } one ? [one] : Separators)
            .Select(s => Headed(text, s, needed))
            .Aggregate((best, next) => next.Found > best.Found || (next.Found == best.Found && next.Width > best.Width) ? next : best);
        if (tried.Cells is null)
        {
            diagnostics.Error("APP131", new(file, 1, 1, 1), "This table is empty.", needed.Count > 0 ? string.Join(",", needed) : null);
            return null;
        }
        var missing = needed.Where(n => !tried.Cells.Select(KeyOf).Contains(KeyOf(n))).ToList();
        if (missing.Count > 0)
        {
            diagnostics.Error(
                "APP131",
                new(file, tried.Line, 1, 1),
                $"This table has no column {string.Join(", ", missing)}.",
                string.Join(",", needed)
            );
            return null;
        }
        // Where one heading stands alone, a comma below it belongs to a number or a name.
        var separator = tried.Width == 1 && tried.Cells.Length == 1 ? CsvSplitter.NoSeparator : tried.Separator;
        return Rest(file, text, separator, tried.Line, diagnostics);
    }

    /// <summary>A table whose cells were found elsewhere, with the lines that messages quote.</summary>
    internal static TableText Of(string file, string text, ImmutableArray<string> headings, IEnumerable<(int Line, string[] Cells)> rows) =>
        new(file, text, ',', 1, headings, rows);

    /// <summary>Every row of a text whose headings are not known, at the separator that gives most of its first rows the same number of cells.</summary>
    internal static IEnumerable<(int Line, string[] Cells, bool IsBroken)> Cells(string text)
    {
        return CsvSplitter.Split(
            text,
            Stated(text) ?? (HasHashesBetweenCells(text) ? '#' : Separators.MaxBy(UsualWidth)),
            hasRemarks: false
        );

        (int Rows, int Width) UsualWidth(char separator)
        {
            var rows = CsvSplitter.Split(text, separator).Where(r => Width(r.Cells) > 0).Take(RowsAboveHeadings);
            return rows.Where(r => !r.IsBroken && r.Cells.Length > 1)
                .CountBy(r => r.Cells.Length)
                .Select(width => (width.Value, width.Key))
                .DefaultIfEmpty()
                .Max();
        }
    }

    /// <summary>Whether a text has a row with these headings near its top.</summary>
    internal static bool HasColumns(string text, IReadOnlyList<string> headings) =>
        (Stated(text) is { } one ? [one] : Separators).Any(s => Headed(text, s, headings).Found == headings.Count);

    /// <summary>The place of a column; -1 if there is none. Letter case, spaces, hyphens and underscores make no difference.</summary>
    public int Column(string heading) =>
        _places.TryGetValue(heading, out var place) ? place : _places.GetValueOrDefault(KeyOf(heading), -1);

    /// <summary>What makes two headings the same.</summary>
    internal static string KeyOf(string heading) =>
        string.Join('_', heading.ToLowerInvariant().Split([' ', '\t', '\n', '_', '-', ':', '*'], StringSplitOptions.RemoveEmptyEntries));

    /// <summary>A number of a column as the rest of the program reads it: null, with a diagnostic, if it can be read in two ways.</summary>
    public string? Number((int Line, string[] Cells) row, int column, Diagnostics diagnostics, bool isWhole = false) =>
        _formats[column].Number(row.Cells[column], new(File, row.Line, 1, 1), diagnostics, isWhole);

    /// <summary>A day of a column: null, with a diagnostic, if it is none or can be read in two ways.</summary>
    public DateOnly? Day((int Line, string[] Cells) row, int column, Diagnostics diagnostics) =>
        _formats[column].Day(row.Cells[column], new(File, row.Line, 1, 1), diagnostics);

    internal SourceSpan Place((int Line, string[] Cells) row, int column) =>
        new(File, row.Line, StartOf(Lines[row.Line - 1], row.Cells, column), Math.Max(1, row.Cells[column].Length));

    /// <summary>Where a cell starts in its line, counted from 1.</summary>
    internal static int StartOf(string line, string[] cells, int column)
    {
        var start = 0;
        // Each cell stands behind those before it, which may say the same.
        for (var k = 0; k <= column; k++)
        {
            if (line.IndexOf(cells[k], Math.Min(start, line.Length), StringComparison.Ordinal) is var at and >= 0)
                start = k < column ? at + cells[k].Length + 1 : at;
        }
        return start + 1;
    }

    internal DateNumberFormatDetector Format(int column) => _formats[column];

    private static TableText? Rest(string file, string text, char separator, int headingLine, Diagnostics diagnostics)
    {
        ImmutableArray<string> headings = [];
        var rows = new List<(int, string[])>();
        foreach (var (line, cells, isBroken) in CsvSplitter.Split(text, separator))
        {
            if (line < headingLine)
                continue;
            if (isBroken)
            {
                diagnostics.Error("APP132", new(file, line, 1, 1), "This row is not valid CSV. Check its quotation marks.");
                return null;
            }
            if (line == headingLine)
            {
                headings =
                [
                    .. cells
                        .Take(Width(cells))
                        .Select(c => string.Join(' ', c.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))),
                ];
                foreach (var twice in headings.Where(h => h.Length > 0).GroupBy(KeyOf).Where(g => g.Count() > 1))
                    diagnostics.Error(
                        "APP141",
                        new(file, line, 1, 1),
                        $"This table has {twice.Count()} columns \"{twice.First()}\".",
                        repair: "Rename or delete one of them."
                    );
                continue;
            }
            var width = Width(cells);
            if (width > headings.Length)
                diagnostics.Error(
                    "APP139",
                    new(file, line, 1, 1),
                    $"This row has {width} cells, but the table has {headings.Length} columns.",
                    repair: "Put text that contains a comma in quotes."
                );
            if (width > 0 || cells.Length > 1)
                rows.Add((line, [.. Enumerable.Range(0, headings.Length).Select(i => i < cells.Length ? cells[i] : "")]));
        }
        return new(file, text, separator, headingLine, headings, rows);
    }

    // The row that has most of the headings, and of these the widest and first.
    private static (char Separator, int Line, string[]? Cells, int Found, int Width) Headed(
        string text,
        char separator,
        IReadOnlyList<string> needed
    )
    {
        (char Separator, int Line, string[]? Cells, int Found, int Width) best = (separator, 1, null, -1, 0);
        var wanted = needed.Select(KeyOf).ToList();
        foreach (var (line, cells, _) in CsvSplitter.Split(text, separator).Where(r => Width(r.Cells) > 0).Take(RowsAboveHeadings))
        {
            var keys = cells.Where(cell => cell.Length <= LongestHeading).Select(KeyOf).ToHashSet();
            var found = wanted.Count(keys.Contains);
            if (found > best.Found || (needed.Count == 0 && cells.Count(IsName) > best.Width))
                best = (separator, line, cells, found, cells.Count(IsName));
            if (found > 0 && found == needed.Count)
                break;
        }
        return best;
    }

    // A row of values has numbers, ranges and switches.
    private static bool IsName(string cell) => cell.Any(char.IsLetter) && cell is not ("on" or "off") && !cell.Contains('(');

    // Excel can be told the separator in a line of its own: sep=;
    private static char? Stated(string text)
    {
        var first = text.AsSpan().TrimStart();
        first = first[..(first.IndexOf('\n') is var end and >= 0 ? end : first.Length)].Trim().Trim('"');
        return first.StartsWith("sep=", StringComparison.OrdinalIgnoreCase) && first.Length > 4 && CsvSplitter.CanSeparate(first[4])
                ? first[4]
            : first.Equals("sep=", StringComparison.OrdinalIgnoreCase) ? '\t'
            : null;
    }

    // A # is more often a number sign, so it parts cells only if the headings have no other separator and every row fits them.
    private static bool HasHashesBetweenCells(string text) =>
        !text.StartsWith('#')
        && !text.AsSpan(0, EndOfFirstLine(text)).ContainsAny(Separators)
        && CsvSplitter
            .Split(text, '#')
            .Where(r => Width(r.Cells) > 0)
            .Take(RowsAboveHeadings)
            .Select(r => r.Cells.Length)
            .Distinct()
            .ToList()
            is [> 1];

    private static int Width(string[] cells) => Array.FindLastIndex(cells, c => c.Length > 0) + 1;

    private static int EndOfFirstLine(string text) => text.IndexOf('\n') is var end and >= 0 ? end : text.Length;
}
