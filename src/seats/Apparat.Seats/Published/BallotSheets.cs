namespace Apparat.Seats;

/// <summary>Finds the headings and columns of a sheet that may have ballots.</summary>
internal static class BallotSheets
{
    /// <summary>Lists with the same headings, one below the other, with the file or sheet of each row in front.</summary>
    public static RawSheet Stacked(List<BallotList> lists)
    {
        List<(int, string[])> rows = [(1, ["file", .. lists[0].Headings])];
        var sheets = lists.ConvertAll(list => list.Sheet);
        foreach (var (list, label) in lists.Zip(RawSheet.Labels(sheets)))
            list.Sheet.Rows[^list.Count..].ForEach(row => rows.Add((rows.Count + 1, [label, .. row.Cells])));
        return RawSheet.MadeOf(sheets, rows);
    }

    /// <summary>The row near the top that has most of the known headings, and of these the widest and first. "Yes" may be a heading, but is more often a ballot.</summary>
    public static int HeadingRow(this RawSheet sheet, Func<string, bool> isKnown) =>
        Enumerable
            .Range(0, Math.Min(sheet.Rows.Count, RawSheet.RowsAboveHeadings))
            .MaxBy(row =>
                (
                    sheet.Rows[row].Cells.Distinct().Count(cell => isKnown(cell) && VoteWords.SideOf(cell) is null),
                    sheet.Rows[row].Cells.Count(cell => cell.Length > 0)
                )
            );

    /// <summary>Each column below a row. If that row has no headings, they are named by their letters.</summary>
    public static List<BallotColumnValues> ColumnsBelow(this RawSheet sheet, int headings, bool isHeaded = true) =>
        [
            .. Enumerable
                .Range(0, sheet.Width)
                .Select(at => new BallotColumnValues(
                    ColumnHeading.Named(isHeaded ? sheet[headings, at] : "", at),
                    sheet.Rows.Count - headings - 1,
                    row => sheet[headings + 1 + row, at]
                ))
                .Where((column, at) => (isHeaded && sheet[headings, at].Length > 0) || column.Sample.Count > 0),
        ];
}
