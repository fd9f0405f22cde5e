namespace Apparat.Files;

/// <summary>Words of one row that no wide gap parts. Y grows upwards, and Size is the height of the type.</summary>
internal sealed record PositionedTextRun(string Text, double Left, double Right, double Y, double Size);

/// <summary>Finds headings that stand beside their paragraphs, on a page or in text that is laid out with spaces.</summary>
internal static class MarginHeadingFinder
{
    private const double WidestMargin = 0.35;
    private const double NextLine = 1.6;
    private const int LinesToAVerb = 4;

    /// <summary>For each row, the stretch that stands in the margin, if any. No row may be empty.</summary>
    public static PositionedTextRun?[] Of(List<List<PositionedTextRun>> rows)
    {
        var found = new PositionedTextRun?[rows.Count];
        if (rows.Count == 0)
            return found;
        var (left, right) = (rows.Min(row => row[0].Left), rows.Max(row => row[^1].Right));
        FindLeft(rows, left + (WidestMargin * (right - left)), found);
        FindRight(rows, right - (WidestMargin * (right - left)), found);
        return found;
    }

    /// <summary>Parts a topic from the rule that follows it after a tab.</summary>
    public static (string Margin, string Words) AtTab(string line) =>
        line.Split('\t', 2, StringSplitOptions.TrimEntries) is [var topic, var rest]
        && !line.Contains('\n')
        && rest.AsSpan().Count('\t') <= 1
        && IsWords(topic)
        && ProseHeuristics.IsTopic(topic.TrimEnd(':', '.'))
        && NumberingLabel.Read(ExtractedLineCollector.Folded(line)) is null
        && ProseHeuristics.IsStatement(NumberingLabel.After(ExtractedLineCollector.Folded(rest)))
            ? (topic, rest)
            : ("", line);

    private static void FindLeft(List<List<PositionedTextRun>> rows, double limit, PositionedTextRun?[] found)
    {
        var starts = Enumerable.Range(0, rows.Count).Where(i => rows[i][0].Right < limit && BeginsTopic(rows, i)).ToList();
        foreach (var start in starts.Where(start => found[start] is null))
        {
            var (last, edge) = (rows[start][0], rows[start][1].Left);
            var hangs = rows.ElementAtOrDefault(start + 1)?.Exists(s => Math.Abs(s.Left - edge) < s.Size / 2) == true;
            if (starts.Count == 1 && !hangs)
                return;
            for (var i = start; i < rows.Count && last.Y - rows[i][0].Y < NextLine * last.Size; i++)
            {
                var first = rows[i][0];
                if (first.Left > edge - first.Size)
                    continue;
                if (
                    first.Right > edge
                    || (i > start && ProseHeuristics.HasVerb(first.Text) && ProseHeuristics.EndsPhrase(first.Text))
                    || NumberingLabel.Read(first.Text) is not null
                )
                    break;
                found[i] = last = first;
            }
        }
    }

    private static bool BeginsTopic(List<List<PositionedTextRun>> rows, int at)
    {
        if (
            rows[at] is not [var topic, var body, ..]
            || !IsWords(topic.Text)
            || NumberingLabel.Read($"{topic.Text} {body.Text}") is not null
        )
            return false;
        // Justified text has wide gaps too, but the rest of its sentence runs across them.
        var below = rows.Skip(at + 1).Take(2).FirstOrDefault(row => row[^1].Right > body.Left || ProseHeuristics.EndsPhrase(row[0].Text));
        var goesOnBelow =
            !ProseHeuristics.EndsPhrase(rows[at][^1].Text) && below?.First(s => s.Right > body.Left || s == below[^1]).Left < topic.Right;
        var beganAbove =
            at > 0
            && rows[at - 1][0] is var above
            && above.Left < topic.Right
            && above.Right > body.Left
            && ProseHeuristics.HasVerb(above.Text)
            && !ProseHeuristics.EndsPhrase(rows[at - 1][^1].Text);
        var words = string.Join(
            ' ',
            rows.Skip(at)
                .Take(LinesToAVerb)
                .TakeWhile((row, i) => i < 2 || row.Count == 1 || !IsWords(row[0].Text))
                .SelectMany(row => row)
                .Where(s => s.Left > topic.Right)
                .Select(s => s.Text)
        );
        return !goesOnBelow
            && !beganAbove
            && !(at > 0 && EndsNumberedHeading(rows[at - 1], topic, body))
            && !rows[Math.Max(0, at - 2)..at].Exists(row => EndsSentenceOf(row[0], topic))
            && IsRunningText(rows[at][^1])
            && (rows[at].Count == 2 || NumberingLabel.Read(body.Text) is not null)
            && ProseHeuristics.IsStatement(NumberingLabel.After(words));
    }

    // The second line of "Article 6. General / Meetings" in the first column of a table.
    private static bool EndsNumberedHeading(List<PositionedTextRun> above, PositionedTextRun words, PositionedTextRun body) =>
        above is [var heading, _, ..]
        && heading.Right < body.Left
        && heading.Y - words.Y < NextLine * words.Size
        && NumberingLabel.Read(heading.Text) is { Word.Length: > 0 } label
        && label.Length < heading.Text.Length;

    // The short last line of a paragraph in the left one of two columns.
    private static bool EndsSentenceOf(PositionedTextRun above, PositionedTextRun words) =>
        IsRunningText(above)
        && !ProseHeuristics.EndsPhrase(above.Text)
        && ProseHeuristics.EndsPhrase(words.Text)
        && above.Y - words.Y < NextLine * words.Size
        && Math.Abs(above.Left - words.Left) < words.Size / 2;

    // On the right the margin has to be clear all the way down, or the last column of a table would pass for it.
    private static void FindRight(List<List<PositionedTextRun>> rows, double limit, PositionedTextRun?[] found)
    {
        var beside = rows.FindAll(row => row is [.., var body, var last] && last.Left > limit && IsWords(last.Text) && IsRunningText(body));
        var isSmaller = beside.Exists(row => row[^1].Size < 0.95 * row[^2].Size);
        if (!isSmaller)
            beside.RemoveAll(row =>
                ProseHeuristics.OpensList(row[^2].Text) || ProseHeuristics.LastWord(row[^2].Text) is "be" or "is" or "are"
            );

        var isAligned =
            beside.Count(row =>
                Math.Abs(row[^1].Left - beside[0][^1].Left) < 1 && ProseHeuristics.IsStatement(NumberingLabel.After(row[^2].Text))
            ) > 1;
        if (!isSmaller && !isAligned)
            return;
        var edge = beside.Min(row => row[^1].Left);
        if (rows.Exists(row => row.Exists(s => s.Left < edge - s.Size && s.Right > edge && ProseHeuristics.HasVerb(s.Text))))
            return;
        for (var i = rows.IndexOf(beside[0]); i < rows.Count; i++)
        {
            if (rows[i][^1] is var last && last.Left > edge - last.Size)
                found[i] ??= last;
        }
    }

    private static bool IsRunningText(PositionedTextRun stretch) => stretch.Text.AsSpan().Count(' ') >= 3;

    private static bool IsWords(string text) =>
        text is [>= 'A' and <= 'Z', _, _, ..] && NumberingLabel.Read(text) is null && !NonRuleWords.Note.IsMatch(text.Split(' ')[0]);
}
