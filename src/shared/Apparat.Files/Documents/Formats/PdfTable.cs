using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>The cell that a line stands in, by its page and its upper left corner.</summary>
internal sealed record PdfCell(int Page, double Top, double Left)
{
    public (int Page, double Top) Row => (Page, Top);
}

/// <summary>A ruled table with its letters, which is read cell by cell.</summary>
internal sealed class PdfTable
{
    private const int MostLinesOfAValue = 3;

    // In sizes of type.
    private const double RoomForTitles = 2.5;

    // Keeps the columns of tables apart from those that the order in the file shows.
    private const int FirstColumn = -100_000;

    private readonly List<(PdfRectangle Box, List<Glyph> Glyphs)> cells;

    private PdfTable(List<PdfRectangle> boxes, List<Glyph> glyphs) =>
        cells = [.. boxes.OrderByDescending(box => box.Top).ThenBy(box => box.Left).Select(box => (box, Within(box, glyphs)))];

    public double Top => cells[0].Box.Top;

    public double Bottom => cells.Min(cell => cell.Box.Bottom);

    /// <summary>The tables that have their part of the page to themselves, from the top down. One in the margin is a running head.</summary>
    public static IEnumerable<PdfTable> On(PdfPageGlyphs sheet) =>
        from grid in sheet.Grids
        where grid.CountBy(cell => cell.Top).Count(row => row.Value > 1) > 1
        where grid.Exists(cell => cell.Top > 0.15 * sheet.Height && cell.Bottom < 0.85 * sheet.Height)
        let table = new PdfTable([.. TitlesAbove(grid, sheet.Glyphs), .. grid], sheet.Glyphs)
        where table.Fits(sheet.Glyphs)
        orderby table.Top descending
        select table;

    /// <summary>Its lines, row by row. A column that was set aside on the page before is so again.</summary>
    public List<PdfLine> Lines(Func<List<Glyph>, List<PdfLine>> linesOf, List<PdfLine> besideBefore)
    {
        var rows = cells
            .GroupBy(cell => cell.Box.Top, cell => linesOf(cell.Glyphs).ConvertAll(line => InCell(line, cell.Box)))
            .Select(row => row.Where(cell => cell.Count > 0).ToList())
            .Where(row => row.Count > 0)
            .ToList();
        var titles = rows is [var first, _, ..] && AreTitles(first) ? first.ConvertAll(AsOneLine) : [];
        var lines = rows.Skip(titles.Count > 0 ? 1 : 0).Select(WithNumberInFront).SelectMany(Paragraphs).ToList();
        var hasSentences = lines.GroupBy(line => line.Cell).Any(PdfColumn.IsProse);
        var columns = lines
            .GroupBy(line => line.Cell!.Left)
            .Select(column => new PdfColumn([.. column.GroupBy(line => line.Cell).Select(cell => cell.ToList())])
            {
                Title = titles.Find(title => title.Cell!.Left == column.Key)?.Text ?? "",
            })
            .ToList();
        var wereAside = besideBefore.Where(line => !line.IsUnsure && line.IsInSentence).Select(line => line.Cell?.Left).ToList();
        var roles = PdfColumnRoles.OfTable(columns, column => titles is [] && wereAside.Contains(column.Lines[0].Cell!.Left));
        return
        [
            .. titles.Select(title => title with { IsBesideText = hasSentences, Gap = LineBreakKind.Paragraph }),
            .. lines.Select(line => roles[columns.FindIndex(column => column.Lines[0].Cell!.Left == line.Cell!.Left)].Mark(line)),
        ];
    }

    private static List<Glyph> Within(PdfRectangle box, List<Glyph> glyphs) => glyphs.FindAll(glyph => glyph.IsIn(box));

    // The titles of the columns may stand above the first line.
    private static List<PdfRectangle> TitlesAbove(List<PdfRectangle> grid, List<Glyph> glyphs)
    {
        var top = grid.Max(cell => cell.Top);
        if (glyphs.Where(glyph => !glyph.IsSpace && glyph.Y > top).MinBy(glyph => glyph.Y) is not { } nearest)
            return [];
        var boxes = grid.FindAll(cell => cell.Top == top)
            .ConvertAll(cell => new PdfRectangle(cell.Left, top, cell.Right, nearest.Y + nearest.Size));
        var row = new PdfTable(boxes, glyphs);
        var filled = row.cells.FindAll(cell => cell.Glyphs.Exists(glyph => !glyph.IsSpace));
        var areApart = filled.Zip(filled.Skip(1)).All(pair => GapBetween(pair.First.Glyphs, pair.Second.Glyphs) > nearest.Size);
        return nearest.Y - top < RoomForTitles * nearest.Size && filled.Count > 1 && areApart && row.Fits(glyphs) ? boxes : [];

        static double GapBetween(List<Glyph> left, List<Glyph> right) =>
            right.Where(glyph => !glyph.IsSpace).Min(glyph => glyph.Left) - left.Where(glyph => !glyph.IsSpace).Max(glyph => glyph.Right);
    }

    private static PdfLine InCell(PdfLine line, PdfRectangle box) =>
        line with
        {
            Cell = new(line.Page, box.Top, Math.Round(box.Left)),
            Column = FirstColumn - (int)box.Left,
        };

    private static bool AreTitles(List<List<PdfLine>> row)
    {
        var titles = row.ConvertAll(AsOneLine);
        return titles.Count > 1
            && !row.Exists(PdfColumn.IsProse)
            && !titles.Exists(title => title.Text.Any(char.IsAsciiDigit) || title.IsLabelled)
            && (titles.TrueForAll(title => title.Bold.Length > 0) || titles.Exists(title => ColumnTitles.IsKnown(title.Text)));
    }

    private static PdfLine AsOneLine(List<PdfLine> cell) =>
        cell[0] with
        {
            Text = LineEndHyphenResolver.Joined(cell.Select(line => line.Text)),
            IsUnsure = cell.Exists(line => line.IsUnsure),
            Bold = cell[0].Bold == cell[0].Text ? LineEndHyphenResolver.Joined(cell.Select(line => line.Bold)) : cell[0].Bold,
        };

    // A number belongs to the first line of the next cell, wherever it stands in its own.
    private static List<List<PdfLine>> WithNumberInFront(List<List<PdfLine>> row)
    {
        var at = row.FindIndex(cell => cell is [var only] && PdfColumn.IsNumber(only.Text));
        if (at < 0 || at + 1 == row.Count || (at > 0 && !PdfColumn.IsProse(row[at + 1])))
            return row;
        var (number, first) = (row[at][0].Text, row[at + 1][0]);
        var numbered = first with { Text = $"{number}{(number.All(char.IsAsciiDigit) ? "." : "")} {first.Text}" };
        return [.. row[..at], [numbered, .. row[at + 1][1..]], .. row[(at + 2)..]];
    }

    // A topic or a value is one line, however narrow its cell. So is a numbered row of values.
    private static IEnumerable<PdfLine> Paragraphs(List<List<PdfLine>> row)
    {
        static bool IsValue(List<PdfLine> cell) =>
            cell.Count <= MostLinesOfAValue && !PdfColumn.IsProse(cell) && !cell.Skip(1).Any(line => line.IsLabelled);
        var lines = row.SelectMany(cell => IsValue(cell) ? [AsOneLine(cell)] : cell).ToList();
        return row.TrueForAll(IsValue) && lines is [{ IsLabelled: true } first, _, ..] && !lines[1..].Exists(line => line.IsLabelled)
            ?
            [
                first with
                {
                    Text = $"{first.Text}: {string.Join("; ", lines[1..].Select(line => line.Text))}",
                    IsUnsure = lines.Exists(line => line.IsUnsure),
                },
            ]
            : lines;
    }

    // Every letter at its height is in one cell, and no line cuts a word.
    private bool Fits(List<Glyph> glyphs)
    {
        var (top, bottom) = (Top, Bottom);
        var ink = glyphs.FindAll(glyph => !glyph.IsSpace && glyph.Middle < top && glyph.Middle > bottom);
        var cellOf = new Dictionary<Glyph, int>(ReferenceEqualityComparer.Instance);
        foreach (var (at, cell) in cells.Index())
            cell.Glyphs.ForEach(glyph => cellOf[glyph] = at);
        bool CutsWord((Glyph First, Glyph Second) pair) =>
            cellOf[pair.First] != cellOf[pair.Second]
            && Math.Abs(pair.First.Y - pair.Second.Y) < 1
            && Math.Abs(pair.Second.Left - pair.First.Right) < PdfLayout.WordGap * pair.First.Size / 2;
        return ink.TrueForAll(cellOf.ContainsKey) && !ink.Zip(ink.Skip(1)).Any(CutsWord);
    }
}
