using Apparat.Recounting.Evidence;
using Apparat.Recounting.Published;
using Apparat.Recounting.Tables;

namespace Apparat.Recounting.Seating;

/// <summary>Tells a list of members from votes and documents, so that it finds its way from another command or page.</summary>
internal static class SeatListSigns
{
    private const int MostBytes = 1 << 20;

    /// <summary>A workbook with a sheet of ballots beside its members is one of votes.</summary>
    public static bool AreIn(VoteFile whole, CancellationToken cancel)
    {
        if (Beginning(whole) is not { } file)
            return false;
        var sheets = Sheet.In(file, new([file], [], cancel) { Limits = TableLimits.OfPeople }).FindAll(sheet => sheet.Rows.Count > 1);

        var tables = sheets.ConvertAll(sheet =>
            sheet.ColumnsBelow(sheet.HeadingRow(heading => SeatRoles.Of(heading).Any() || Roles.IsKnown(heading)))
        );
        return tables.Exists(TellsOfSeats) && !tables.Exists(HasBallots);
    }

    // A million ballots must not be read twice. A workbook cannot be read in part, so a large one gives null.
    private static VoteFile? Beginning(VoteFile file)
    {
        using var stream = file.Open();
        var bytes = new byte[MostBytes];
        if (stream.ReadAtLeast(bytes, MostBytes, throwOnEndOfStream: false) < MostBytes)
            return file;
        return file.IsWorkbook ? null : VoteFile.Of(file.Name, bytes[..Math.Max(0, Array.LastIndexOf(bytes, (byte)'\n'))]);
    }

    private static bool TellsOfSeats(List<Column> columns)
    {
        var hasTerms = IsDated(SeatRoles.TermEnds) || (IsDated(SeatRoles.From) && With(SeatRoles.Until).Any());
        var hasPeriods = With(SeatRoles.Service).Any(column => column.IsMostly(DateCells.IsPeriod));
        var hasAppointers = With(Roles.AppointedBy).Any(column => column.IsMostlyFilled);
        return columns.Count(column => column.IsMostlyFilled && SeatRoles.Of(column.Heading).Any()) > 1
            && (hasTerms || hasPeriods || hasAppointers);

        IEnumerable<Column> With(string role) => columns.Where(column => SeatRoles.Of(column.Heading).Any(fit => fit.Role == role));

        bool IsDated(string role) => With(role).Any(column => column.IsMostly(DateCells.HasDate));
    }

    // "Died" may be yes or no, too.
    private static bool HasBallots(List<Column> columns)
    {
        var strange = columns.FindAll(column => !SeatRoles.Of(column.Heading).Any());
        var sides = strange.Count(column => column.IsMostly(cell => VoteWords.SideOf(cell) is not null || cell is "0" or "1"));
        var hasSideHeading = columns.Exists(column =>
            Roles.IsHeadingOf(Roles.Side, column.Heading) && column.IsMostly(cell => VoteWords.SideOf(cell) is not null)
        );
        return hasSideHeading || 4 * sides >= columns.Count;
    }
}
