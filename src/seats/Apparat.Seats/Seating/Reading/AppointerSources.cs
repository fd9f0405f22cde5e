namespace Apparat.Seats;

/// <summary>The ways in which a list could name its appointers, where no heading says so.</summary>
internal static class AppointerSources
{
    private const int RowsSampled = 400;
    private const int ValuesShown = 2;

    /// <summary>The columns that sort the members into a few groups. Personal traits, such as the party, come last.</summary>
    public static List<PeopleColumn> Grouping(IEnumerable<PeopleColumn> columns, List<PersonRow> rows) =>
        [
            .. from column in columns
            let cells = Cells(column, rows)
            where cells.Distinct().Count() is > 1 and var kinds && kinds < cells.Count
            orderby SeatColumnRoles.IsOfPersonalTraits(column.Heading)
            select column,
        ];

    /// <summary>An answer for each column, with some of its words, and one for the headings between the rows.</summary>
    public static TableQuestionChoice[] Answers(PeopleTable table, IEnumerable<PeopleColumn> columns, List<PersonRow> rows) =>
        [
            .. columns.Select(column => new TableQuestionChoice(
                TableReadingOptions.Column,
                $"{KnownColumnRoles.AppointedBy}={table.NameOf(column)}",
                $"{table.NameOf(column)}: {TableOmissions.Some(Cells(column, rows).Distinct().Select(TableOmissions.Quote), ValuesShown)}"
            )),
            .. SectionHeadingReader.AsAppointers(table),
        ];

    private static List<string> Cells(PeopleColumn column, List<PersonRow> rows) =>
        [.. rows.Take(RowsSampled).Select(row => row[column]).Where(cell => !CellTextReader.IsBlank(cell))];
}
