namespace Apparat.Files;

/// <summary>Finds words in large type that the text flows around. They would pass for the heading of all that follows.</summary>
internal static class PdfPullQuoteFinder
{
    // In sizes of the type of the text.
    private const double Large = 1.12;

    // The first line under a quote may be the short end of a paragraph.
    private const int LinesAround = 2;

    private const int MostWordsOfAHeading = 3;

    /// <summary>The lines of all pull quotes, from the lines of a page in the order of the file.</summary>
    public static List<PdfLine> In(List<PdfLine> stored)
    {
        if (stored.Count == 0)
            return [];
        var textSize = PdfLine.UsualSize(stored);
        var text = stored.Where(line => line.Size == textSize).OrderByDescending(line => line.Y).ToList();
        var large = stored.FindAll(line => line.Size > Large * textSize);
        return [.. PdfLine.InBlocks(large).Where(block => MayBeQuote(block) && FlowsAround(text, block)).SelectMany(block => block)];
    }

    // A single line or a few words are a heading, unless the end of the page has cut them from the rest of their quote.
    private static bool MayBeQuote(List<PdfLine> block) =>
        !block[0].IsLabelled
        && (block[0].IsInSentence || (block.Count > 1 && block.Sum(line => line.Text.Split(' ').Length) > MostWordsOfAHeading));

    /// <summary>
    /// Whether the text, given from the top down, is narrower beside a block than under it.
    /// A heading in one of two columns has text beside it too, but the lines under the heading do not reach that text.
    /// </summary>
    public static bool FlowsAround(List<PdfLine> text, List<PdfLine> block)
    {
        var (top, bottom) = (block[0].Y + block[0].Size, block[^1].Y - (block[^1].Size / 2));
        var inLine = text.FindAll(line => block.Exists(line.Overlaps));
        var beside = text.Except(inLine).Where(line => line.Y < top && line.Y > bottom).ToList();
        var below = inLine.FindAll(line => line.Y < bottom);
        var around = below.Count > 0 ? below.Take(LinesAround) : inLine.TakeLast(LinesAround);
        return around.Any(line => line.IsInSentence && beside.Exists(line.Overlaps));
    }
}
