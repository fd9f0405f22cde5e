namespace Apparat.Seats;

/// <summary>Keeps the rows that the user names as HEADING=VALUE. Of several values under one heading, a row needs one.</summary>
internal static class RowFilter
{
    public const string Option = "only";

    public static void Apply(PeopleTable table, IEnumerable<string> filters)
    {
        foreach (var values in filters.Select(filter => Read(table, filter)).ToLookup(one => one.Column, one => one.Value))
        {
            var column = values.Key;
            if (values.Except(table.Rows.Select(row => row[column]), StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } missing)
                throw new TableException($"No row has \"{missing}\" under \"{column.Heading}\".", Answers(table, column));
            table.LeaveOut(
                table.Rows.FindAll(row => !values.Contains(row[column], StringComparer.OrdinalIgnoreCase)),
                $"{column.Heading} is not {string.Join(" or ", values)}"
            );
        }
    }

    /// <summary>One for each value of a column. Of years, the latest comes first.</summary>
    public static TableQuestionChoice[] Answers(PeopleTable table, PeopleColumn column) =>
        TypedNameResolver.Answers(
            table.Rows.Select(row => $"{column.Heading}={row[column]}").Distinct().OrderDescending(StringComparer.Ordinal),
            Option
        );

    private static (PeopleColumn Column, string Value) Read(PeopleTable table, string filter)
    {
        if (filter.Split('=', 2, StringSplitOptions.TrimEntries) is not [var heading, var value])
            throw new TableException($"Name the rows that count as HEADING=VALUE, such as Voting=yes, not \"{filter}\".");
        return table.Columns.Find(column => PeopleTable.IsChosen(column.Heading, heading)) is { } named
            ? (named, value)
            : throw new TableException(
                $"There is no column \"{heading}\".",
                TypedNameResolver.Answers(table.Columns.Select(column => $"{column.Heading}={value}"), Option)
            );
    }
}
