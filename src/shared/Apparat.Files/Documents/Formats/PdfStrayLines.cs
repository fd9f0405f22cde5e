namespace Apparat.Files;

/// <summary>
/// Finds a head or a foot that is printed only once and reads like text or like a heading.
/// It stands above or below the text of every page, and differs from that text in its indent or its type.
/// </summary>
internal static class PdfStrayLines
{
    // From one base line to the next, in sizes of type.
    private const double FarOff = 3.2;

    // As a share of the height of the page.
    private const double AboveAnyHeading = 0.94;

    public static List<PdfLine> In(List<PdfLine> lines, double bodySize)
    {
        if (lines is [] || lines[0].Page == lines[^1].Page)
            return [];
        var downwards = lines.OrderByDescending(line => line.Height).ToList();
        var (top, bottom) = (downwards[0], downwards[^1]);
        var strays = new List<PdfLine>();
        // The first line may be the title.
        if (top != lines[0] && IsStray(top, downwards[1], lines, bodySize))
            strays.Add(top);
        if (IsStray(bottom, downwards[^2], lines, bodySize))
            strays.Add(bottom);
        return strays;
    }

    private static bool IsStray(PdfLine line, PdfLine nearest, List<PdfLine> lines, double bodySize)
    {
        var distance = Math.Abs(line.Y - nearest.Y);
        if (!line.IsNearEdge || line.IsRecognised || distance < line.Size || MayBelongToText(line, lines))
            return false;
        var isAligned = lines.Exists(other => other != line && Math.Abs(other.Left - line.Left) < bodySize);
        var isFarOff = distance > FarOff * bodySize;
        if (line.Size > bodySize || ProseHeuristics.IsHeading(line.Text, isBold: line.Bold.Length > 0))
            return !isAligned && isFarOff && line.Height > AboveAnyHeading;
        var mayEndItsClause = line.Y < nearest.Y && !isFarOff && line.Size == bodySize;
        return (!isAligned && !mayEndItsClause) || (isFarOff && line.Size < bodySize);
    }

    private static bool MayBelongToText(PdfLine line, List<PdfLine> lines) =>
        line.IsLabelled
        || line.Cell is not null
        || line.BeginsSmall
        || line is { IsOpen: true, IsInSentence: true }
        || lines.Exists(above => above.IsOpen && line.IsRightBelow(above));
}
