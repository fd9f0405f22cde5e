using System.Runtime.CompilerServices;

namespace Apparat.Seats;

/// <summary>The lists of members in a web page, a Markdown or Word file, or plain text: its tables, and those in its running text.</summary>
internal static class PageSheets
{
    private static readonly string[] WebEndings = [".html", ".htm", ".xhtml", ".shtml", ".php", ".asp", ".aspx", ".jsp", ".cfm"];

    public static bool MayBePage(TableInputFile file) =>
        file.HasEnding(".docx", ".txt") || file.HasEnding(WebEndings) || MarkdownPageReader.IsNamed(file);

    /// <summary>Null for a file that is nothing but a table.</summary>
    public static List<RawSheet>? In(TableInputFile file, TableLoader loader)
    {
        if (file.HasEnding(".docx"))
            return InWord(file, loader);
        if (
            !(MayBePage(file) || file.HasEnding(""))
            || loader.IsWorkbook(file)
            || loader.Text(file) is not { } text
            || JsonListReader.IsJson(file, text)
        )
            return null;
        var isMarkdown = MarkdownPageReader.IsNamed(file);
        if (file.HasEnding(WebEndings) ? text.Contains('<') : !isMarkdown && RawSheet.IsWebPage(file, text) && HasTags(text))
            return Lists(file, WebTableReader.Read(file, text, loader), loader);
        if (!MarkdownPageReader.HasTable(text) && IsATable(text, mustBeEven: isMarkdown))
            return null;
        var page = MarkdownPageReader.Read(file, text, loader);
        var sheets = Lists(file, page, loader);
        // Plain text may be a table with headings in another language.
        var isAPage = isMarkdown || page.Tables.Count > 0 || sheets.Exists(HasAppointers) || IsProse(text);
        return isAPage || loader.Diagnostics.HasErrors ? sheets : null;
    }

    // A browser would otherwise load the libraries for Word with every plain table, and start its engine again for them.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static List<RawSheet> InWord(TableInputFile file, TableLoader loader) => Lists(file, WordPageReader.Read(file, loader), loader);

    // It has sentences, and most of its lines do not have the same number of cells.
    private static bool IsProse(string text)
    {
        var rows = TableText.Cells(text).Select(row => row.Cells).Where(cells => cells.Any(cell => cell.Length > 0)).ToList();
        return rows.Exists(NonPersonRowWords.AreASentence)
            && rows.CountBy(cells => cells.Length).All(width => width.Key == 1 || 2 * width.Value <= rows.Count);
    }

    private static bool HasTags(string text) =>
        text.Contains("</", StringComparison.Ordinal) || text.Contains("<table", StringComparison.OrdinalIgnoreCase);

    private static List<RawSheet> Lists(TableInputFile file, WebPage page, TableLoader loader)
    {
        // A table of past members does not stand in for a list of the present ones.
        var present = page.Tables.FindAll(table => !NonPersonRowWords.HeadsPastMembers(table.Name));
        var areAside = present.Exists(HasAppointers);
        var dated = present.FindAll(table => HasHeading(table, SeatColumnRoles.IsDated));
        var mostRows = dated.Where(table => HasHeading(table, TableBlock.IsOfNames)).Max(table => (int?)table.Rows.Count);
        var lists = Rosters(page.Lines)
            .Select(list => YieldsToATable(list) ? list with { Origin = list.Origin! with { IsAside = true } } : list);
        // A table without headings may only lay out the text.
        var tables = page.Tables.SelectMany(table =>
            !areAside
            && !table.Rows.Take(RawSheet.RowsAboveHeadings).Any(row => AreHeadings(row.Cells))
            && Rosters(LinesOf(table)) is [_, ..] inside
            && inside.TrueForAll(HasAppointers)
                ? inside.ConvertAll(list => list with { Name = table.Name })
                : [table]
        );
        return page.With([
            .. tables,
            .. lists.Where(list => present is [] || HasAppointers(list) || (dated is [] && HasHeading(list, SeatColumnRoles.IsDated))),
        ]);

        List<RawSheet> Rosters(List<PageLine> lines) => RosterSheets.Of(file, new RosterFinder(loader.Cancel).Sections(lines), areAside);

        // One person in the text is more likely the clerk than the whole body.
        bool YieldsToATable(RawSheet list) => list.Rows.Count < mostRows || (present.Count > 0 && list.Rows is [_, _]);
    }

    private static List<PageLine> LinesOf(RawSheet table) =>
        [
            .. table
                .Rows.SelectMany(row =>
                    row.Cells.Select((cell, at) => (Cell: cell, IsCrossedOut: table.Look.CrossedOut.Contains((row.Line, at))))
                )
                .SelectMany(cell =>
                    cell.Cell.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                        .Select((text, at) => new PageLine(0, text) { FollowsABreak = at > 0, IsCrossedOut = cell.IsCrossedOut })
                )
                .Select((line, at) => line with { Number = at + 1 }),
        ];

    private static bool HasAppointers(RawSheet sheet) =>
        HasHeading(sheet, role => role is KnownColumnRoles.AppointedBy or SeatColumnRoles.Ruler);

    private static bool HasHeading(RawSheet sheet, Func<string, bool> isWanted) =>
        sheet.Rows.Take(RawSheet.RowsAboveHeadings).Select(row => row.Cells).FirstOrDefault(AreHeadings) is { } headings
        && headings.SelectMany(SeatColumnRoles.Of).Any(fit => isWanted(fit.Role));

    // A sentence may have a usual heading between two commas, but the lines below it then have other numbers of cells.
    private static bool IsATable(string text, bool mustBeEven) =>
        TableText.Cells(text).Take(RawSheet.RowsAboveHeadings).Select(row => row.Cells).SkipWhile(cells => !AreHeadings(cells)).ToList()
            is [var headings, .. var rows]
        && (!mustBeEven || 2 * rows.Count(cells => cells.Length == headings.Length) > rows.Count);

    // "Jo Lee, Trustee" has a usual heading too, and so has "May 1, 2025 to May 1, 2029".
    private static bool AreHeadings(string[] cells) =>
        cells.Count(cell => cell.Length > 0) > 1
        && !NonPersonRowWords.AreASentence(cells)
        && !Array.TrueForAll(cells, cell => cell.Any(char.IsAsciiDigit))
        && cells.Any(cell =>
            SeatColumnRoles.Of(cell).Any(fit => fit.Rank < SeatColumnRoles.Guessed && fit.Role != SeatColumnRoles.Ruler)
            && !DateCellReader.HasDate(cell)
        )
        && !(
            cells.First(cell => cell.Length > 0) is var first
            && RosterNames.In(SeatPhrases.In(first.TrimStart('*', '-', ' '))) is not null
            && !SeatColumnRoles.Of(first).Any()
        );
}
