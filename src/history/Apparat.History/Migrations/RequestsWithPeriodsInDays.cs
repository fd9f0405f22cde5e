namespace Apparat.History;

/// <summary>A request to mark an essay once worded each period from its first and last day. The code in a saved reply rests on those words.</summary>
internal static class RequestsWithPeriodsInDays
{
    /// <summary>The rows as such a request listed them.</summary>
    public static CitedRow[] Cite(IEnumerable<RecordRow> rows) => [.. rows.Select(WithoutWrittenDates).Select(CitedRow.Of)];

    private static RecordRow WithoutWrittenDates(RecordRow row) =>
        row with
        {
            Fact = row.Fact with { Grounds = row.Fact.Grounds with { Dates = null } },
        };
}
