namespace Apparat.Seats;

/// <summary>Tells a list of members from votes and documents, so that it finds its way from another command or page.</summary>
internal static class SeatListDetector
{
    private const int MostBytes = 1 << 20;

    /// <summary>A workbook with a sheet of ballots beside its members is one of votes.</summary>
    public static bool AreIn(TableInputFile whole, CancellationToken cancel) =>
        Beginning(whole) is { } file && Tables(file, cancel) is var tables && tables.Exists(TellsOfSeats) && !tables.Exists(HasBallots);

    /// <summary>Whether a table names people and says who came. Votes may say that too, but have ballots.</summary>
    public static bool HasAttendance(TableInputFile whole, CancellationToken cancel) =>
        Beginning(whole) is { } file
        && Tables(file, cancel) is var tables
        && tables.Exists(TellsWhoCame)
        && !tables.Exists(columns => columns.Exists(HoldsSides));

    /// <summary>Whether a list says when its members came or left.</summary>
    public static bool HasTenures(TableInputFile file, CancellationToken cancel) =>
        Tables(file, cancel)
            .SelectMany(columns => columns)
            .Any(column =>
                Has(column, SeatColumnRoles.Service) && column.IsMostly(DateCellReader.IsPeriod)
                || ((Has(column, SeatColumnRoles.From) || Has(column, SeatColumnRoles.Until)) && column.IsMostly(DateCellReader.HasDate))
            );

    /// <summary>A list with ids is left to explain the ids of ballots.</summary>
    public static bool NamesAppointers(TableInputFile file, CancellationToken cancel) =>
        Tables(file, cancel)
            .Exists(columns =>
                columns.Exists(column => Has(column, KnownColumnRoles.AppointedBy))
                && !columns.Exists(column => column.Key.EndsWith("id", StringComparison.Ordinal))
            );

    private static bool Has(BallotColumnValues column, string role) => SeatColumnRoles.Of(column.Heading).Any(fit => fit.Role == role);

    private static List<List<BallotColumnValues>> Tables(TableInputFile file, CancellationToken cancel) =>
        [
            .. from sheet in RawSheet.In(file, new(cancel) { Limits = TableLimits.OfPeople }, KnownColumnRoles.IsKnown)
            where sheet.Rows.Count > 1
            select sheet.ColumnsBelow(sheet.HeadingRow(heading => SeatColumnRoles.Of(heading).Any() || KnownColumnRoles.IsKnown(heading))),
        ];

    // A million ballots must not be read twice. A workbook cannot be read in part, so a large one gives null.
    private static TableInputFile? Beginning(TableInputFile file)
    {
        using var stream = file.Open();
        var bytes = new byte[MostBytes];
        if (stream.ReadAtLeast(bytes, MostBytes, throwOnEndOfStream: false) < MostBytes)
            return file;
        return TableInputFile.BeginsWorkbook(bytes)
            ? null
            : TableInputFile.Of(file.Name, bytes[..Math.Max(0, Array.LastIndexOf(bytes, (byte)'\n'))]);
    }

    private static bool TellsOfSeats(List<BallotColumnValues> columns)
    {
        var hasTerms = IsDated(SeatColumnRoles.TermEnds) || (IsDated(SeatColumnRoles.From) && With(SeatColumnRoles.Until).Any());
        var hasPeriods = With(SeatColumnRoles.Service).Any(column => column.IsMostly(DateCellReader.IsPeriod));
        var hasAppointers = With(KnownColumnRoles.AppointedBy).Any(column => column.IsMostlyFilled);
        return columns.Count(column => column.IsMostlyFilled && SeatColumnRoles.Of(column.Heading).Any()) > 1
            && (hasTerms || hasPeriods || hasAppointers);

        IEnumerable<BallotColumnValues> With(string role) => columns.Where(column => Has(column, role));

        bool IsDated(string role) => With(role).Any(column => column.IsMostly(DateCellReader.HasDate));
    }

    private static bool TellsWhoCame(List<BallotColumnValues> columns) =>
        columns.Exists(column => AttendanceColumnRoles.Of(column.Heading) is AttendanceColumnRoles.Present or AttendanceColumnRoles.Absent);

    // A list at the door has yes and no as well, under headings of its own.
    private static bool HoldsSides(BallotColumnValues column) =>
        (AttendanceColumnRoles.Of(column.Heading) is null || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Side, column.Heading))
        && column.IsMostly(cell => VoteWords.SideOf(cell) is Side.For or Side.Against || cell is "0" or "1" || IsTotal(column, cell));

    private static bool IsTotal(BallotColumnValues column, string cell) =>
        VoteWords.SideOf(column.Heading) is Side.For or Side.Against && cell.Length > 0;

    // "Died" may be yes or no, too.
    private static bool HasBallots(List<BallotColumnValues> columns)
    {
        var strange = columns.FindAll(column => !SeatColumnRoles.Of(column.Heading).Any());
        var sides = strange.Count(column => column.IsMostly(cell => VoteWords.SideOf(cell) is not null || cell is "0" or "1"));
        var hasSideHeading = columns.Exists(column =>
            KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Side, column.Heading)
            && column.IsMostly(cell => VoteWords.SideOf(cell) is not null)
        );
        return hasSideHeading || 4 * sides >= columns.Count;
    }
}
