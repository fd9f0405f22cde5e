using static Apparat.Seats.SeatColumnRoles;

namespace Apparat.Seats;

/// <summary>Asks about those who would count as sitting, though something in their row may speak against it.</summary>
internal sealed class SittingDoubts(PeopleTable table, SeatColumns columns, List<AppointmentRow> rows, SeatOptions options)
{
    private const int LongestServiceYears = 60;
    private const int MostStatuses = 6;
    private const int MostUnheadedStatuses = 4;

    private readonly List<AppointmentRow> _sitting = rows.FindAll(row => row is { Seat.Gone: null, Vacancy: null });
    private readonly HashSet<PersonRow> _asked = [];
    private readonly List<TableException> _questions = [];

    private IEnumerable<AppointmentRow> Unsettled =>
        _sitting.Where(row => row.IsSitting is null && !_asked.Contains(row.Row) && table.Choices.Keeps(row.Row) is null);

    /// <summary>No row is in two of them. A leader ends when the next begins, so their status decides nothing.</summary>
    public List<TableException> Questions(SeatEndResolver ends, bool areLeaders)
    {
        var notes = table.Unused.Where(column => Has(column.Heading, "note remark comment reason")).ToList();
        var tooEarly = rows.Max(row => row.Seat.Start.Year) - LongestServiceYears;

        Ask(row => row.StrangeEnd, words => $"may have left, because the end is no date, but words such as \"{words}\"");
        Ask(row => RemarkOnLeaving(row.Row, notes), words => $"may have left, because of words such as \"{words}\"");
        Ask(row => ends.MayHaveEnded(row) ? $"{row.Until}" : null, end => $"may have left already, because the end is only given as {end}");
        Ask(
            row => row.Seat.From?.First.Year < tooEarly ? $"{LongestServiceYears} years" : null,
            time => $"would still sit after more than {time}, because no end is given"
        );
        if (areLeaders)
            return _questions;
        columns.All(Status).ForEach(AskAboutStatuses);
        if (!table.Choices.Columns.ContainsKey(Status))
            AskAboutUnusedColumns([.. table.Unused.Except(notes).Where(column => !IsOfPersonalTraits(column.Heading))]);
        return _questions;
    }

    private static string? RemarkOnLeaving(PersonRow row, List<PeopleColumn> notes) =>
        AppointmentRowReader.Remark(row.Name) is var remark && CellTextReader.SaysGone(remark)
            ? remark
            : notes.Select(column => row[column]).FirstOrDefault(CellTextReader.ReportsLeaving);

    // "Past President" is a post on many boards, and a longer text tells of a career.
    private static bool DeniesASeat(string cell) =>
        cell.AsSpan().Count(' ') < 2 && (CellTextReader.SaysGone(cell) || CellTextReader.SaysNoVote(cell)) && !Has(cell, "president chair");

    private static bool IsUnknownStatus(string cell) =>
        (cell is "?" || !CellTextReader.IsBlank(cell)) && !CellTextReader.NamesKindOfSeat(cell);

    private void Ask(Func<AppointmentRow, string?> signOf, Func<string, string> doubt)
    {
        if (Unsettled.Where(row => signOf(row) is not null).ToList() is not [var first, ..] doubtful)
            return;
        _asked.UnionWith(doubtful.Select(row => row.Row));
        _questions.Add(TableException.AboutRows(doubtful.ConvertAll(row => row.Row), doubt(CellTextReader.Plain(signOf(first)!))));
    }

    private List<string> ValuesIn(PeopleColumn column) =>
        [.. _sitting.Select(row => row.Row[column]).Distinct(StringComparer.OrdinalIgnoreCase)];

    // A status that all of them share parts nobody from the others.
    private void AskAboutStatuses(PeopleColumn column)
    {
        if (ValuesIn(column).Count < 2)
            return;
        var statuses = Unsettled
            .Select(row => row.Row)
            .GroupBy(row => row[column], StringComparer.OrdinalIgnoreCase)
            .Where(same => IsUnknownStatus(same.Key))
            .OrderByDescending(same => same.Count())
            .ToList();
        foreach (var same in statuses.Take(MostStatuses))
            AskAboutStatus(column, TableOmissions.Quote(same.Key), [.. same]);
        if (statuses.Skip(MostStatuses).ToList() is [_, ..] rare)
            AskAboutStatus(
                column,
                TableOmissions.Some(rare.Select(same => TableOmissions.Quote(same.Key))),
                [.. rare.SelectMany(same => same)]
            );
    }

    private void AskAboutStatus(PeopleColumn column, string status, List<PersonRow> people)
    {
        _asked.UnionWith(people);
        _questions.Add(
            new(
                $"{table.Source}: \"{column.Heading}\" says {status} for {TableOmissions.Name(people)}. Do they sit?",
                new(TableReadingOptions.Keep, TableReadingOptions.Spell(people), "Yes, count them"),
                new(TableReadingOptions.LeaveOut, TableReadingOptions.Spell(people), "No, leave them out")
            )
        );
    }

    private void AskAboutUnusedColumns(List<PeopleColumn> unused)
    {
        var sorting = unused.FindAll(column =>
            ValuesIn(column).Count is > 1 and <= MostStatuses && !table.IsMostly(column, DateCellReader.IsMainlyDates)
        );
        var headed = sorting.FindAll(column => MayHeadAStatus(column.Heading));
        headed.ForEach(AskAboutStatuses);
        foreach (var column in sorting.Union(columns.All(Title)))
            Ask(
                row => DeniesASeat(row.Row[column]) ? row.Row[column] : null,
                words => $"may have no seat, because of words such as \"{words}\" under \"{column.Heading}\""
            );
        if (headed is [] && MayHideItsStatus())
            AskWhichColumn(
                sorting.FindAll(column =>
                    column.Role is null && ValuesIn(column).Count <= Math.Min(MostUnheadedStatuses, _sitting.Count - 1)
                )
            );
    }

    // In another language any heading may mean "Status". That matters if nothing else says who has left.
    private bool MayHideItsStatus() =>
        columns.One(KnownColumnRoles.AppointedBy) is { } appointers
        && !Of(appointers.Heading).Any()
        && table.Sheets.All(sheet => sheet.Origin is null)
        && 2 * table.Columns.Count(column => Of(column.Heading).Any()) <= table.Columns.Count
        && columns.One(Status) is null
        && !options.Said(RowFilter.Option).Any()
        && rows.TrueForAll(row => row is { Until: null, IsSitting: null });

    private void AskWhichColumn(List<PeopleColumn> candidates)
    {
        if (candidates.Count > 0)
            _questions.Add(
                new(
                    $"{table.Source}: does everybody in the list still sit, or only those with one of these words?",
                    [
                        TableQuestionChoice.NoColumn(Status, "Everybody sits"),
                        .. candidates.SelectMany(column => RowFilter.Answers(table, column)),
                    ]
                )
            );
    }
}
