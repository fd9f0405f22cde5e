namespace Apparat.Seats;

/// <summary>A block of ballots in a sheet: where it lies, and what stands above and beside it.</summary>
/// <param name="Sheet">All cells.</param>
/// <param name="Rows">Those with ballots.</param>
/// <param name="Columns">Those with ballots.</param>
/// <param name="HeadingRow">The row that names them.</param>
internal sealed record BallotGrid(RawSheet Sheet, List<int> Rows, List<int> Columns, int HeadingRow)
{
    private const int MostCodes = 8;

    private static readonly string[] Decisions = ["rate", "decision", "outcome", "result"];

    /// <summary>The column with the figure that was decided, where each ballot is a figure too.</summary>
    public int? Decision { get; private init; }

    /// <summary>Sides in words, such as yes and no.</summary>
    public static BallotGrid? OfWords(RawSheet sheet, SideWords words, VoteReadingOptions choices) =>
        Of(sheet, words.IsSide, _ => true, heading => IsYesOrNoOfAVote(heading) || choices.Names(heading))?.WithSparseRows(words);

    /// <summary>Sides in short codes, such as 1 and 0.</summary>
    public static BallotGrid? OfCodes(RawSheet sheet, SideWords words, VoteReadingOptions choices) =>
        Of(
            sheet,
            cell => words.IsSide(cell) || BallotColumnValues.IsCode(cell, 2),
            column => sheet.Rows.Skip(1).Select((_, row) => sheet[row + 1, column]).Distinct().Count() <= MostCodes,
            heading => KnownColumnRoles.IsKnown(heading) || choices.Names(heading)
        );

    /// <summary>A dated row for each decision, such as an interest rate, with the figure that each member wanted.</summary>
    public static BallotGrid? OfFigures(RawSheet sheet, VoteReadingOptions choices)
    {
        var all = Enumerable.Range(0, sheet.Width).ToList();
        var dates = all.MaxBy(column =>
            Enumerable
                .Range(0, Math.Min(sheet.Rows.Count, 2 * RawSheet.RowsAboveHeadings))
                .Count(row => DateNormaliser.IsDay(sheet[row, column]))
        );
        var rows = Enumerable.Range(1, sheet.Rows.Count - 1).Where(row => DateNormaliser.IsDay(sheet[row, dates])).ToList();
        var columns = all.FindAll(column =>
            column != dates && IsMostly(sheet, rows, column, cell => CellValueParser.Figure(cell) is not null)
        );
        if (rows.Count == 0 || columns.FindIndex(IsDecision) is not (>= 0 and var at))
            return null;
        var decision = columns[at];
        columns.RemoveAt(at);
        rows.RemoveAll(row =>
            CellValueParser.Figure(sheet[row, decision]) is null || columns.TrueForAll(column => sheet[row, column].Length == 0)
        );
        // What was decided is what somebody wanted.
        var wanted = rows.Count(row => columns.Exists(column => AreSame(sheet[row, column], sheet[row, decision])));
        return 10 * wanted > 9 * rows.Count && Headed(sheet, rows, columns, KnownColumnRoles.IsKnown) is { } grid
            ? grid with
            {
                Decision = decision,
            }
            : null;

        bool IsDecision(int column) =>
            Enumerable
                .Range(0, rows[0])
                .Select(row => ColumnHeading.KeyOf(sheet[row, column]))
                .Append(ColumnHeading.KeyOf(ColumnHeading.Named("", column)))
                .Any(key =>
                    choices.Columns.GetValueOrDefault(KnownColumnRoles.Result) is { Length: > 0 } chosen
                        ? key == ColumnHeading.KeyOf(chosen)
                        : Array.Exists(Decisions, word => key.EndsWith(word, StringComparison.Ordinal))
                );
    }

    public static bool AreSame(string a, string b) =>
        CellValueParser.Figure(a) is { } x
        && CellValueParser.Figure(b) is { } y
        && (Math.Abs(x - y) < 1e-9 || HasThousands(a, b) || HasThousands(b, a));

    private static bool HasThousands(string cell, string plain) => cell is [not '0', .., ',', _, _, _] && cell.Replace(",", "") == plain;

    /// <summary>The heading of a column beside the ballots.</summary>
    public string HeadingOf(int column)
    {
        // Below several rows on the members, the last may name the other columns.
        var hasLowerHeadings =
            !IsAmongBallots(Rows[0] - 1) && Sheet.Rows[Rows[0] - 1].Cells.Take(Columns[0]).Count(cell => cell.Length > 0) > 2;
        var above = Enumerable
            .Range(0, Rows[0])
            .Where(row => !IsAmongBallots(row))
            .Select(row => Sheet[row, column])
            .Where(cell => cell.Any(char.IsLetter));
        return ColumnHeading.Named(
            column == Decision ? above.LastOrDefault("")
                : Sheet[HeadingRow, column] is { Length: > 0 } heading ? heading
                : above.LastOrDefault(KnownColumnRoles.IsKnown, hasLowerHeadings ? Sheet[Rows[0] - 1, column] : ""),
            column
        );
    }

    /// <summary>What stands at the start of a row, before the ballots.</summary>
    public string LabelOf(int row) => Label(Sheet, row, Columns);

    /// <summary>Whether a row stands between those with ballots, or below the headings with a date of its own.</summary>
    public bool IsAmongBallots(int row) =>
        (Rows[0] <= row && row <= Rows[^1]) || (row > HeadingRow && Sheet.Rows[row].Cells.Take(Columns[0]).Any(DateNormaliser.IsDay));

    /// <summary>The few rows whose ballots run past their columns, and their cells past all headings. A stray separator does that.</summary>
    public List<int> FindShiftedRows()
    {
        var width = Sheet.Rows.Take(Rows[0]).Max(row => Array.FindLastIndex(row.Cells, cell => cell.Length > 0)) + 1;
        var shifted = Rows.FindAll(row =>
            Sheet.Rows[row].Cells.Skip(width).Any(cell => cell.Length > 0)
            && Sheet[row, Columns[^1] + 1] is [_, ..] next
            && (VoteWords.SideOf(next) is not null || Columns.Exists(column => Sheet[row, column] == next))
        );
        return 2 * shifted.Count < Rows.Count ? shifted : [];
    }

    // The first rows may have a single ballot, or words that are not known.
    private BallotGrid WithSparseRows(SideWords words) =>
        this with
        {
            Rows =
            [
                .. Enumerable
                    .Range(HeadingRow + 1, Rows[0] - HeadingRow - 1)
                    .Where(row => !KnownColumnRoles.IsKnown(LabelOf(row)) && Columns.Exists(column => words.IsSide(Sheet[row, column]))),
                .. Rows,
            ],
        };

    // Above yes and no, any other usual heading is a name: Ward, Day, Bill.
    private static bool IsYesOrNoOfAVote(string heading) =>
        ColumnHeading.KeyOf(heading) == "unanimous"
        || Array.Exists([KnownColumnRoles.Result, KnownColumnRoles.Side, "holder_side", "casting_vote"], role =>
            KnownColumnRoles.IsHeadingOf(role, heading)
        );

    private static string Label(RawSheet sheet, int row, List<int> columns) =>
        sheet.Rows[row].Cells.Take(columns[0]).FirstOrDefault(cell => cell.Length > 0, "");

    private static bool IsMostly(RawSheet sheet, IEnumerable<int> rows, int column, Func<string, bool> passes) =>
        rows.Select(row => sheet[row, column])
            .Where(cell => cell.Length > 0)
            .CountBy(cell => cell)
            .Where(c => !CellValueParser.IsMissing(c.Key))
            .Sum(c => passes(c.Key) ? c.Value : -c.Value) > 0;

    private static BallotGrid? Of(
        RawSheet sheet,
        Func<string, bool> isBallot,
        Func<int, bool> mayHaveBallots,
        Func<string, bool> isOtherHeading
    )
    {
        var below = Enumerable.Range(1, sheet.Rows.Count - 1).SkipWhile(row => sheet.Rows[row].Cells.Count(isBallot) < 2).ToList();
        var columns = Enumerable.Range(0, sheet.Width).Where(column => HasBallots(column, isBallot)).ToList();
        if (columns.Count < 2)
            return null;
        var startsWithResults = IsMostly(sheet, below.Take(RawSheet.RowsAboveHeadings), 0, cell => VoteWords.IsCarried(cell) is not null);
        var rows = below.SkipWhile(row => 2 * Cells(row).Count(isBallot) <= Cells(row).Count()).Where(IsData).ToList();
        // A member may mostly have a word that is not known, or means no ballot. Then the others have it too, or stand on both sides.
        var seen = rows.SelectMany(Cells).ToHashSet();
        bool IsLikeThem(int column) =>
            rows.Exists(row => isBallot(sheet[row, column]))
            && (HasBallots(column, seen.Contains) || (columns[0] < column && column < columns[^1] && mayHaveBallots(column)));
        return Headed(sheet, rows, [.. Enumerable.Range(0, sheet.Width).Where(c => columns.Contains(c) || IsLikeThem(c))], isOtherHeading);

        bool HasBallots(int column, Func<string, bool> passes) => IsMostly(sheet, below, column, passes) && mayHaveBallots(column);

        IEnumerable<string> Cells(int row) => columns.Select(column => sheet[row, column]).Where(cell => cell.Length > 0);

        // A row of results or totals is none, but one whose words are all unknown is.
        bool IsData(int row)
        {
            var label = Label(sheet, row, columns);
            if (
                (KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Result, label) && !startsWithResults)
                || ColumnHeading.KeyOf(label) is "total" or "totals"
            )
                return false;
            return Cells(row).Any(isBallot)
                || (
                    label.Length > 0
                    && !KnownColumnRoles.IsKnown(label)
                    && Cells(row).Any(cell => cell.Any(char.IsLetter) && VoteWords.IsCarried(cell) is null)
                );
        }
    }

    // The names stand in the first row above the ballots that has different words for most columns.
    private static BallotGrid? Headed(RawSheet sheet, List<int> rows, List<int> columns, Func<string, bool> isOtherHeading)
    {
        if (rows.Count == 0)
            return null;
        var headings = Enumerable
            .Range(0, rows[0])
            .MaxBy(row =>
                (
                    AreMost(Cells(row)),
                    AreMost(Cells(row).Where(cell => !DateNormaliser.IsDay(cell))),
                    IsLabelled(row) || AreMost(Cells(row).Distinct()),
                    KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, Label(sheet, row, columns))
                )
            );
        var named = columns.FindAll(column => sheet[headings, column].Length > 0 && !isOtherHeading(sheet[headings, column]));
        return named.Count < 2 ? null : new(sheet, rows, named, headings);

        IEnumerable<string> Cells(int row) => columns.Select(column => sheet[row, column]).Where(cell => cell.Length > 0);

        bool AreMost(IEnumerable<string> cells) => 10 * cells.Count() >= 8 * columns.Count;

        bool IsLabelled(int row) =>
            KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Vote, Label(sheet, row, columns))
            || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Name, Label(sheet, row, columns));
    }
}
