namespace Apparat.Seats;

/// <summary>What a column can tell of.</summary>
internal enum ColumnSubject
{
    Anything,
    Votes,
    Members,
}

/// <summary>Something that a file says of each ballot, wherever it stands there.</summary>
internal sealed class BallotColumnValues(string heading, int count, Func<int, string> cell, ColumnSubject subject = ColumnSubject.Anything)
{
    private const int SampleSize = 3000;

    public string Heading => heading;

    public string Key { get; } = ColumnHeading.KeyOf(heading);

    public ColumnSubject Subject => subject;

    /// <summary>The columns that it is worked out from, if any.</summary>
    public BallotColumnValues[] Parts { get; init; } = [];

    /// <summary>Cells that are not empty, from all over the column.</summary>
    public List<string> Sample =>
        field ??= [
            .. Enumerable
                .Range(0, Math.Min(count, SampleSize))
                .Select(i => cell((int)((long)i * count / Math.Min(count, SampleSize))))
                .Where(c => c.Length > 0),
        ];

    public bool IsMostlyFilled => 2 * Sample.Count > Math.Min(count, SampleSize);

    public string this[int row] => cell(row);

    /// <summary>Whether a cell is short enough for a code, or a spreadsheet's true or false.</summary>
    public static bool IsCode(string cell, int longest) =>
        (CellValueParser.Code(cell).Length is > 0 and var length && length <= longest) || bool.TryParse(cell, out _);

    /// <summary>Whether more than half of its cells that say anything pass a test.</summary>
    public bool IsMostly(Func<string, bool> passes)
    {
        var said = Sample.CountBy(c => c).Where(c => !CellValueParser.IsMissing(c.Key)).ToList();
        return 2 * said.Where(c => passes(c.Key)).Sum(c => c.Value) > said.Sum(c => c.Value);
    }

    public Dictionary<string, int> Values() => Enumerable.Range(0, count).CountBy(cell).ToDictionary();
}
