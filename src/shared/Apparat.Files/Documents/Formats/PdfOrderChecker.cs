namespace Apparat.Files;

/// <summary>Checks the order in which a PDF was read against its own numbers and sentences, whatever its layout.</summary>
internal static class PdfOrderChecker
{
    private const int FewestNumbers = 4;

    /// <summary>Marks both ends of each jump at which a sentence does not go on. Gives the pages whose clauses are out of order.</summary>
    public static List<int> Check(List<PdfLine> lines)
    {
        var jumps = Enumerable.Range(1, Math.Max(0, lines.Count - 1)).Where(at => IsJump(lines[at - 1], lines[at])).ToList();
        var wrong = OutOfOrder(lines).SelectMany(step => jumps.Where(at => at > step.From && at <= step.To)).ToHashSet();
        foreach (var at in jumps)
        {
            var (before, line) = (lines[at - 1], lines[at]);
            var endsTooSoon = before.IsOpen && (wrong.Contains(at) ? before.IsInSentence : IsCutOff(before, line));
            var beginsTooLate = line.BeginsSmall && (wrong.Contains(at) || ProseHeuristics.EndsSentence(before.Text));
            lines[at - 1] = before with { IsUnsure = before.IsUnsure || endsTooSoon };
            lines[at] = line with
            {
                IsUnsure = line.IsUnsure || beginsTooLate,
                Gap = endsTooSoon || beginsTooLate ? LineBreakKind.Paragraph : line.Gap,
            };
        }
        return [.. wrong.SelectMany(at => new[] { lines[at - 1].Page, lines[at].Page }).Distinct().Order()];
    }

    // To another page or cell, or up to another column.
    private static bool IsJump(PdfLine before, PdfLine line) =>
        before.Page != line.Page || before.Cell != line.Cell || line.Y > before.Y + line.Size;

    private static bool IsCutOff(PdfLine before, PdfLine line) =>
        ProseHeuristics.BreaksOff(before.Text)
        && NumberingLabel.Read(line.Text) is { Word: "", IsBullet: false, Mark: '.' } label
        && ProseHeuristics.IsStatement(line.Text[label.Length..]);

    // In a list that has each number once, the steps that pass over a number or go back to one.
    private static IEnumerable<(int From, int To)> OutOfOrder(List<PdfLine> lines)
    {
        var lists =
            from one in lines.Index()
            let label = NumberingLabel.Read(one.Item.Text)
            where label is { IsBullet: false, Mark: '.' } && !ContinuesSentence(one.Index)
            let count = label.Meanings.MinBy(meaning => meaning.Value)
            group (At: one.Index, count.Value) by (label.Word, label.Outer, count.Style) into list
            select list.ToList();
        return from list in lists
            where list.Count >= FewestNumbers && list.DistinctBy(item => item.Value).Count() == list.Count
            let sorted = list.Select(item => item.Value).Order().ToList()
            from step in list.Zip(list.Skip(1))
            where sorted.IndexOf(step.Second.Value) != sorted.IndexOf(step.First.Value) + 1
            select (step.First.At, step.Second.At);

        bool ContinuesSentence(int at) =>
            at > 0 && lines[at - 1] is { IsOpen: true, IsInSentence: true } && lines[at].IsRightBelow(lines[at - 1]);
    }
}
