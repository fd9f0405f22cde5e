namespace Apparat.Files;

/// <summary>A box, a caption or the rest of a footnote may stand between two lines of a sentence. It is moved behind the paragraph.</summary>
internal static class PdfInterruptions
{
    private const int MostLines = 12;
    private const int ShortestCutLine = 20;

    public static List<PdfLine> MoveOutOfSentences(List<PdfLine> lines)
    {
        var (ordered, waiting) = (new List<PdfLine>(), new List<PdfLine>());
        for (var at = 0; at < lines.Count; at++)
        {
            ordered.Add(lines[at]);
            if (Resumption(lines, at) is { } next)
            {
                waiting.Add(lines[at + 1] with { Gap = LineBreakKind.Paragraph });
                waiting.AddRange(lines[(at + 2)..next]);
                lines[next] = lines[next] with { Gap = LineBreakKind.Wrap };
                at = next - 1;
            }
            else if (waiting.Count > 0 && !lines[at].IsOpen)
            {
                ordered.AddRange(waiting);
                waiting.Clear();
                if (at + 1 < lines.Count)
                    lines[at + 1] = lines[at + 1] with { Gap = LineBreakKind.Paragraph };
            }
        }
        return [.. ordered, .. waiting];
    }

    // Where the sentence of a line goes on, if other text comes first.
    private static int? Resumption(List<PdfLine> lines, int at)
    {
        var cut = lines[at];
        if (
            !cut.IsOpen
            || cut.IsRecognised
            || cut.Cell is not null
            || cut.Text.Length < ShortestCutLine
            || lines.ElementAtOrDefault(at + 1) is not { } first
        )
            return null;
        if (!cut.IsInSentence || (first.HasSizeOf(cut) && first.IsRightBelow(cut) && first.Left < (cut.Left + cut.Right) / 2))
            return null;
        for (var next = at + 2; next < Math.Min(lines.Count, at + MostLines); next++)
        {
            var (last, line) = (lines[next - 1], lines[next]);
            var isSameBlock = line.HasSizeOf(last) && line.IsRightBelow(last) && last.Y - line.Y < 1.5 * line.Size;
            if (isSameBlock)
                continue;
            if (line.HasSizeOf(cut))
                return Resumes(cut, first, last, line) ? next : null;
        }
        return null;
    }

    private static bool Resumes(PdfLine cut, PdfLine first, PdfLine last, PdfLine line)
    {
        if (line.IsLabelled)
            return false;
        if (first.Size < 0.93 * cut.Size)
            return line.BeginsSmall || line.Page != cut.Page || line.IsRightBelow(cut);
        if (first.BeginsSmall || first.IsLabelled)
            return false;
        var standsBeside = line.IsRightBelow(cut) && first.Left > Math.Min(cut.Right, line.Right);
        return standsBeside || (line.BeginsSmall && ProseHeuristics.EndsSentence(last.Text));
    }
}
