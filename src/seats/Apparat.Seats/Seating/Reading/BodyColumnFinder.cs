namespace Apparat.Seats;

/// <summary>Finds the column that parts a list into bodies. To add two bodies is as wrong as to split one, so a doubt is a question.</summary>
internal static class BodyColumnFinder
{
    private const int SmallestUsualBody = 3;

    /// <summary>One column or none.</summary>
    /// <param name="table">The list.</param>
    /// <param name="headed">The columns with a heading such as "Board".</param>
    /// <param name="places">Those with one such as "Agency" or "State".</param>
    /// <param name="free">All that have no role yet.</param>
    /// <param name="appointer">The column of appointers.</param>
    public static IEnumerable<PeopleColumn> Find(
        PeopleTable table,
        List<PeopleColumn> headed,
        List<PeopleColumn> places,
        List<PeopleColumn> free,
        PeopleColumn? appointer
    )
    {
        var parting = headed.Find(column => Values(column).Count > 1);
        var isCertain =
            parting is not null && (SeatColumnRoles.Has(parting.Heading, "body board court commission") || FormsGroups(parting));
        var doubtful = free.FindAll(column => isCertain ? PartsFurther(column) : column == parting || MayPart(column));
        if (doubtful.Count > 0)
            throw isCertain ? AskWhetherFurther(table, parting!, doubtful[0]) : AskWhetherSeveral(table, doubtful);
        if ((parting ?? headed.Find(column => table.Rows.TrueForAll(row => row[column].Length > 0))) is { } found)
            yield return found;

        List<KeyValuePair<string, int>> Values(PeopleColumn column) =>
            [.. table.Rows.CountBy(row => row[column]).Where(value => value.Key.Length > 0)];

        bool FormsGroups(PeopleColumn column) =>
            Values(column) is [_, _, ..] values
            && 10 * values.Where(value => value.Value >= SmallestUsualBody).Sum(value => value.Value) >= 9 * table.Rows.Count;

        bool MayPart(PeopleColumn column) =>
            FormsGroups(column)
            && (NamesBodies(column) || IsPlaceOfBodies(column) || SeatColumnRoles.Has(column.Heading, "board court committee body"));

        bool NamesBodies(PeopleColumn column) =>
            Values(column) is var values && 2 * values.Count(value => CellTextReader.NamesBody(value.Key)) > values.Count;

        // Members of one body come from many states, but the courts of many states have their own appointers.
        bool IsPlaceOfBodies(PeopleColumn column) => places.Contains(column) && (!IsRegion(column) || Determines(appointer, column));

        bool PartsFurther(PeopleColumn column) =>
            places.Contains(column) && FormsGroups(column) && Determines(appointer, column) && !Determines(parting, column);

        bool Determines(PeopleColumn? cause, PeopleColumn effect) =>
            cause is not null && 5 * table.Rows.DistinctBy(row => (row[cause], row[effect])).Count() <= 7 * Values(cause).Count;
    }

    private static bool IsRegion(PeopleColumn column) => SeatColumnRoles.Has(column.Heading, "state country city county region");

    private static TableException AskWhetherSeveral(PeopleTable table, List<PeopleColumn> columns) =>
        table.AskForColumn(
            KnownColumnRoles.Body,
            "Does one of these columns name separate bodies, each with its own majority?",
            columns,
            TableQuestionChoice.NoColumn(KnownColumnRoles.Body, "No, it is all one body")
        );

    private static TableException AskWhetherFurther(PeopleTable table, PeopleColumn body, PeopleColumn place) =>
        table.AskForColumn(
            KnownColumnRoles.Body,
            "Which columns name the body?",
            [body],
            new TableQuestionChoice(
                TableReadingOptions.Column,
                $"{KnownColumnRoles.Body}={place.Heading} + {body.Heading}",
                $"{place.Heading} and {body.Heading}"
            )
        );
}
