namespace Apparat.FactChecking.Asking;

/// <summary>The answer to a question: the few rows that bear on it, the best first. It never has a verdict or words of its own.</summary>
internal sealed record FoundRows(List<FoundRow> Rows)
{
    private const int MostRows = 5;
    private const int MostNearest = 3;
    private const int MostMembers = 30;
    private const double LeastScore = 1.45;
    private const double LeastShareOfBest = 0.7;

    /// <summary>The names and rare words of the question that the best row lacks, unless another row has them all.</summary>
    public string[] Lacks => Rows is [var best, ..] && Rows.TrueForAll(row => row.Lacks is not []) ? best.Lacks : [];

    /// <summary>What stands above the rows.</summary>
    public string Lead =>
        Rows is [] ? "Apparat found nothing on this in the record."
        : Lacks is [] ? "The closest facts in the record:"
        : $"The record may not answer this. Its closest fact does not mention {string.Join(" or ", Lacks.Select(word => $"“{word}”"))}:";

    public static FoundRows Of(string question, IEnumerable<RecordSearch> records)
    {
        var searched = records.ToList();
        var ranked = searched
            .SelectMany(record => record.Find(question, searched[0].Subject))
            .Where(row => row.Score >= LeastScore)
            .OrderByDescending(row => row.Score)
            .DistinctBy(row => (row.Fact.Text, row.Fact.When?.From.Year))
            .ToList();
        var close = ranked.FindAll(row => row.Score >= LeastShareOfBest * ranked[0].Score);
        var first = close.Take(MostRows).ToList();
        if (new FoundRows(first).Lacks is not [])
            return new([.. first.Take(MostNearest)]);
        return new([.. first.Union(FellowMembers(first, close)).Concat(OtherSides(first))]);
    }

    // A list of members that stops at five would look complete.
    private static List<FoundRow> FellowMembers(List<FoundRow> first, List<FoundRow> close) =>
        first is [{ Searched.Seat: { } body } best, ..]
        && close.FindAll(row => row.Searched.Seat == body && row.Score >= best.Score) is { Count: <= MostMembers } members
            ? members
            : [];

    // One side of a dispute never stands alone at the top.
    private static IEnumerable<FoundRow> OtherSides(List<FoundRow> first) =>
        from best in first.Take(1)
        from side in best.Searched.Row.Sides
        where !first.Exists(row => row.Fact.Text == side.Text)
        select best with
        {
            Searched = best.Searched with { Row = new(side) { Sides = best.Searched.Row.Sides } },
        };
}
