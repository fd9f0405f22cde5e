namespace Apparat.Files;

/// <summary>
/// Finds a narrow column or box that has nothing to do with the paragraphs beside it, such as the officers on a letterhead.
/// The file stores a sidebar in one piece. Captions and the cells of a table differ from it in that they begin level with a paragraph.
/// </summary>
internal static class PdfSidebarFinder
{
    private const int MostLinesOfAShortCell = 3;

    // As a share of the width of the page. Of two equal columns, neither is that wide.
    private const double NarrowestText = 0.5;
    private const double WidestSidebar = 0.3;

    // In sizes of type.
    private const double AboutLevel = 0.6;
    private const double SameOffset = 0.15;

    /// <summary>The lines of all sidebars, from the lines of a page in the order of the file.</summary>
    public static IEnumerable<PdfLine> In(List<PdfLine> stored, double pageWidth)
    {
        for (int start = 0, end = 1; end <= stored.Count; end++)
        {
            if (end < stored.Count && GoesOnInColumn(stored[end - 1], stored[end]))
                continue;
            if (end - start > 1 && IsSidebar(stored[start..end], stored[..start], stored[end..], pageWidth))
            {
                foreach (var line in stored[start..end])
                    yield return line;
            }
            start = end;
        }

        bool GoesOnInColumn(PdfLine above, PdfLine line) =>
            line.Y < above.Y && line.Overlaps(above) && Math.Max(above.Width, line.Width) < WidestSidebar * pageWidth;
    }

    private static bool IsSidebar(List<PdfLine> column, List<PdfLine> storedBefore, List<PdfLine> storedAfter, double pageWidth)
    {
        var text = storedBefore.Concat(storedAfter).Where(HasWords).OrderByDescending(line => line.Y).ToList();
        bool IsAtItsHeight(PdfLine line) => line.Y < column[0].Y + line.Size && line.Y > column[^1].Y - line.Size;
        bool IsClearOfIt(PdfLine line) => !column.Exists(line.Overlaps);
        var beside = text.FindAll(IsAtItsHeight);
        var isBesideText = beside.TrueForAll(IsClearOfIt) && beside.Exists(line => line.Width > NarrowestText * pageWidth);
        if (!isBesideText || 2 * column.Count(HasWords) < column.Count || MayHoldLinesOfTheText(column, beside, text))
            return false;

        var starts = ParagraphStarts(text.FindAll(IsClearOfIt));
        // The cells of a row follow each other in the file.
        var mayBeCell = storedBefore.TakeLast(1).Concat(storedAfter.Take(1)).Any(line => MayShareRow(line, column));
        if (mayBeCell && (MayBeCentredCell(column) || beside.Count(starts.Contains) < 2))
            return false;
        return !AreCaptions(column, starts) || (!mayBeCell && PdfPullQuoteFinder.FlowsAround(text, column));
    }

    // A sentence that is set aside gets a notice, but a phrase would be lost in silence.
    private static bool MayBeCentredCell(List<PdfLine> column) =>
        column.Count <= MostLinesOfAShortCell || (column[^1].IsOpen && PdfLine.InBlocks(column).Count() == 1);

    private static bool MayShareRow(PdfLine line, List<PdfLine> cell)
    {
        const double HalfOfATallRow = 8;
        var reach = HalfOfATallRow * line.Size;
        return line.Y < cell[0].Y + reach && line.Y > cell[^1].Y - reach && !cell.Exists(line.Overlaps);
    }

    // The text may flow on in a narrow column, and the file may store a short line of it just before or after a box.
    private static bool MayHoldLinesOfTheText(List<PdfLine> column, List<PdfLine> beside, List<PdfLine> text)
    {
        var (top, bottom) = (column[0], column[^1]);
        return top.BeginsSmall
            || column.Exists(line => line.IsLabelled && line.IsInSentence)
            || (top.Y > beside[0].Y + top.Size && text.Exists(line => line.HasSizeOf(top) && top.IsRightBelow(line)))
            || (bottom.Y < beside[^1].Y - bottom.Size && text.Exists(line => line.HasSizeOf(bottom) && line.IsRightBelow(bottom)));
    }

    private static List<PdfLine> ParagraphStarts(List<PdfLine> text)
    {
        bool GoesOn(PdfLine line, int at) => at > 0 && (line.BeginsSmall || text[at - 1] is { IsOpen: true, IsInSentence: true });
        return [.. text.Where((line, at) => line.IsLabelled || !GoesOn(line, at))];
    }

    // All captions stand equally high beside their paragraphs. A long one may push the next out of its place.
    private static bool AreCaptions(List<PdfLine> column, List<PdfLine> starts)
    {
        var blocks = PdfLine.InBlocks(column).ToList();
        var offsets = blocks.SelectMany(block => starts.Select(start => (Offset: block[0].Y - start.Y, start.Size)));
        return offsets
            .Where(one => Math.Abs(one.Offset) < AboutLevel * one.Size)
            .Any(one => 3 * blocks.Where(block => Fits(block, starts, one.Offset)).Sum(block => block.Count) >= 2 * column.Count);
    }

    // Captions may follow each other without a gap, so each paragraph that begins beside a block needs a line of it.
    private static bool Fits(List<PdfLine> block, List<PdfLine> starts, double offset)
    {
        bool IsLevel(PdfLine line, PdfLine start) => Math.Abs(line.Y - start.Y - offset) < SameOffset * start.Size;
        var passed = starts.Where(start => start.Y + offset < block[0].Y && start.Y + offset > block[^1].Y);
        return starts.Exists(start => IsLevel(block[0], start)) && passed.All(start => block.Exists(line => IsLevel(line, start)));
    }

    private static bool HasWords(PdfLine line) => NumberingLabel.After(line.Text).Any(char.IsLetter);
}
