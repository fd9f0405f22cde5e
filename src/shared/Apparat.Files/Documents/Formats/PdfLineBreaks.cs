namespace Apparat.Files;

/// <summary>Tells from the places of lines whether each begins a paragraph, or only follows a line that was full.</summary>
internal static class PdfLineBreaks
{
    // In sizes of type.
    private const double UsualLeading = 1.2;
    private const double NarrowestBox = 7;

    public static List<LineBreakKind> Before(List<PdfLine> lines, PdfMargins margins)
    {
        var leading = Leading(lines);
        var ends = lines
            .Zip(lines.Skip(1))
            .Where(pair => !pair.First.IsOpen && pair.Second.IsLabelled && pair.First.Y > pair.Second.Y)
            .ToList();
        var hasSpacedParagraphs = 5 * ends.Count(pair => IsFarBelow(pair.First, pair.Second)) > 4 * ends.Count;
        return [.. lines.Select((line, at) => line.Gap ?? (at == 0 ? LineBreakKind.Paragraph : Between(at - 1, at)))];

        bool IsFarBelow(PdfLine before, PdfLine line) => before.Page == line.Page && before.Y - line.Y > 1.15 * leading * line.Size;

        LineBreakKind Between(int above, int below)
        {
            var (before, line) = (lines[above], lines[below]);
            // Only the end of a page cuts a cell.
            if (line.Cell != before.Cell && (line.Page == before.Page || !before.IsInSentence))
                return LineBreakKind.Paragraph;
            var followsBox =
                before.Column < 0 && (!line.HasSizeOf(before) || (line.IsLabelled && !before.IsInSentence && !line.Overlaps(before)));
            if (followsBox && !line.BeginsSmall)
                return LineBreakKind.Paragraph;
            // A raised mark pushes its line down.
            var isPushedDown = line.Text.AsSpan().ContainsAny(FootnoteMarkRemover.High) && IsWrapped(before, line);
            if (IsFarBelow(before, line) && !isPushedDown)
                return LineBreakKind.Paragraph;
            // Where gaps part the paragraphs, a sentence goes on to its end.
            if (hasSpacedParagraphs && IsCutShort(above) && !line.IsLabelled && (line.IsRightBelow(before) || line.IsInSentence))
                return LineBreakKind.Wrap;
            // Letters are about half as wide as they are high; a little more is allowed so that a full line is never taken for a short one.
            var firstWord = 0.6 * line.Size * ((line.Text + " ").IndexOf(' ') + 2);
            return before.Right + firstWord < RightMargin(above) ? LineBreakKind.LineBreak : LineBreakKind.Wrap;
        }

        bool IsCutShort(int at) =>
            lines[at] is { IsOpen: true, Bold: "" } line
            && (ProseHeuristics.HasVerb(line.Text) || (at > 0 && ProseHeuristics.BreaksOff(lines[at - 1].Text) && !line.IsLabelled));

        // Beside a picture or a box, the lines of a sentence wrap long before the margin.
        double RightMargin(int at)
        {
            var (line, margin) = (lines[at], margins.Of(lines[at]).Right);
            var opensClause = line is { IsLabelled: true, Bold: "" } && !lines[at + 1].IsLabelled;
            if (!line.IsOpen || !(line.BeginsSmall || ProseHeuristics.HasVerb(line.Text) || opensClause))
                return margin;
            var neighbours = new[] { at - 1, at + 1 }.Where(i => i >= 0 && i + 1 < lines.Count && IsWrapped(lines[i], lines[i + 1]));
            return neighbours.Select(i => lines[i].Right).FirstOrDefault(right => right + (NarrowestBox * line.Size) < margin, margin);
        }
    }

    private static bool IsWrapped(PdfLine line, PdfLine next) => line.IsOpen && next.BeginsSmall && next.IsRightBelow(line);

    /// <summary>The step from line to line within a sentence, in sizes of type.</summary>
    public static double Leading(List<PdfLine> lines)
    {
        var steps = lines
            .Zip(lines.Skip(1))
            .Where(pair => char.IsLower(pair.Second.Text[0]))
            .Select(pair => (pair.First.Y - pair.Second.Y) / pair.Second.Size)
            .Where(step => step > 0)
            .Order()
            .ToList();
        return steps.Count > 0 ? steps[steps.Count / 3] : UsualLeading;
    }
}
