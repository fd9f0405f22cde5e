using Apparat.Recounting.Published;
using Apparat.Recounting.Tables;

namespace Apparat.Recounting.Seating;

/// <summary>Finds the column that parts a list into bodies. To add two bodies is as wrong as to split one, so a doubt is a question.</summary>
internal static class BodyColumn
{
    private const int SmallestUsualBody = 3;

    /// <summary>One column or none.</summary>
    /// <param name="table">The list.</param>
    /// <param name="headed">The columns with a heading such as "Board".</param>
    /// <param name="places">Those with one such as "Agency" or "State".</param>
    /// <param name="free">All that have no role yet.</param>
    /// <param name="appointer">The column of appointers.</param>
    public static IEnumerable<TableColumn> Find(
        PeopleTable table,
        List<TableColumn> headed,
        List<TableColumn> places,
        List<TableColumn> free,
        TableColumn? appointer
    )
    {
        var parting = headed.Find(column => Values(column).Count > 1);
        var isCertain = parting is not null && (SeatRoles.Has(parting.Heading, "body board court commission") || FormsGroups(parting));
        var doubtful = free.FindAll(column => isCertain ? PartsFurther(column) : column == parting || MayPart(column));
        if (doubtful.Count > 0)
            throw isCertain ? AskWhetherFurther(table, parting!, doubtful[0]) : AskWhetherSeveral(table, doubtful);
        if ((parting ?? headed.Find(column => table.Rows.TrueForAll(row => row[column].Length > 0))) is { } found)
            yield return found;

        List<KeyValuePair<string, int>> Values(TableColumn column) =>
            [.. table.Rows.CountBy(row => row[column]).Where(value => value.Key.Length > 0)];

        bool FormsGroups(TableColumn column) =>
            Values(column) is [_, _, ..] values
            && 10 * values.Where(value => value.Value >= SmallestUsualBody).Sum(value => value.Value) >= 9 * table.Rows.Count;

        bool MayPart(TableColumn column) =>
            FormsGroups(column)
            && (NamesBodies(column) || IsPlaceOfBodies(column) || SeatRoles.Has(column.Heading, "board court committee body"));

        bool NamesBodies(TableColumn column) =>
            Values(column) is var values && 2 * values.Count(value => ListCell.NamesBody(value.Key)) > values.Count;

        // Members of one body come from many states, but the courts of many states have their own appointers.
        bool IsPlaceOfBodies(TableColumn column) => places.Contains(column) && (!IsRegion(column) || Determines(appointer, column));

        bool PartsFurther(TableColumn column) =>
            places.Contains(column) && FormsGroups(column) && Determines(appointer, column) && !Determines(parting, column);

        bool Determines(TableColumn? cause, TableColumn effect) =>
            cause is not null && 5 * table.Rows.DistinctBy(row => (row[cause], row[effect])).Count() <= 7 * Values(cause).Count;
    }

    private static bool IsRegion(TableColumn column) => SeatRoles.Has(column.Heading, "state country city county region");

    private static TableException AskWhetherSeveral(PeopleTable table, List<TableColumn> columns) =>
        table.AskForColumn(
            Roles.Body,
            "Does one of these columns name separate bodies, each with its own majority?",
            columns,
            TableAnswer.NoColumn(Roles.Body, "No, it is all one body")
        );

    private static TableException AskWhetherFurther(PeopleTable table, TableColumn body, TableColumn place) =>
        table.AskForColumn(
            Roles.Body,
            "Which columns name the body?",
            [body],
            new TableAnswer(TableChoices.Column, $"{Roles.Body}={place.Heading} + {body.Heading}", $"{place.Heading} and {body.Heading}")
        );
}
