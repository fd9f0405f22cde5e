namespace Apparat.History;

/// <summary>The sourced rows of a record as a request numbers them, and as earlier requests may have.</summary>
/// <param name="all">The rows of today.</param>
/// <param name="readEarlier">Gives the text of <see cref="EarlierFile"/>; empty if the case has none.</param>
internal sealed class NumberedRecord(ImmutableArray<RecordRow> all, Func<string> readEarlier)
{
    /// <summary>Where a case keeps the numbering for saved replies that do not name their rows.</summary>
    public const string EarlierFile = "record/numbered-rows.txt";

    private const int MostNewFacts = 30;

    public ImmutableArray<RecordRow> Rows { get; } = [.. all.Where(row => row.IsSourced)];

    public CitedRow[] Today => field ??= [.. Rows.Select(CitedRow.Of)];

    /// <summary>The numberings that a reply's code may stand for, the likeliest first.</summary>
    public IEnumerable<CitedRow[]> Numberings()
    {
        yield return Today;
        if (readEarlier() is [_, ..] earlier)
            yield return [.. earlier.Split('\n').Select(CitedRow.Read).OfType<CitedRow>()];
        CitedRow[][] wordings = [Today, RequestsWithPeriodsInDays.Cite(Rows)];
        // New facts go to the end of their table, which is listed first.
        var facts = Rows.TakeWhile(row => row.Fact.Grounds.Span.File == Rows[0].Fact.Grounds.Span.File).Count();
        for (var added = 0; added <= Math.Min(facts, MostNewFacts); added++)
        {
            foreach (var rows in wordings)
                yield return [.. rows[..(facts - added)], .. rows[facts..].Select(row => row with { Number = row.Number - added })];
        }
    }
}
