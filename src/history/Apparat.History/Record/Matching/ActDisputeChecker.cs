namespace Apparat.History;

/// <summary>The rows of <c>acts.csv</c> that have one id.</summary>
internal static class ActDisputeChecker
{
    /// <summary>"Was absent" and "was not present" are two rows, so that either can be looked up. A reader needs only the first.</summary>
    public static ActEntry[] WithoutRepeats(IEnumerable<ActEntry> rows) => [.. rows.DistinctBy(a => (a.When, a.Place, a.Grounds.Note))];

    /// <summary>A minority's doubt is shown, but does not make a sure fact disputed.</summary>
    public static bool IsDisputed(ActEntry[] rows) => rows is [var first, ..] && rows.Any(a => Differs(a, first)) && !IsSettled(rows);

    /// <summary>Whether a row doubts the act, or denies what the first row says.</summary>
    public static bool Differs(ActEntry row, ActEntry first) =>
        row.Happened == Happened.Doubtful || (row.Act == first.Act && row.Happened != first.Happened);

    private static bool IsSettled(ActEntry[] rows) =>
        rows[0] is { Happened: Happened.Yes, Grounds.Confidence: Confidence.High }
        && rows.Skip(1).All(a => a.Grounds.Confidence < Confidence.High);
}
