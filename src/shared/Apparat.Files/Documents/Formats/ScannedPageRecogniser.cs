using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>Finds the pages of a PDF that show more than their letters say. Each is recognised, or named as not read.</summary>
internal sealed class ScannedPageRecogniser(byte[] bytes, PdfDocument pdf, ExtractedLineCollector into)
{
    private const string Tesseract = "Tesseract (\"apt install tesseract-ocr\", \"brew install tesseract\" or github.com/tesseract-ocr)";
    private const string Poppler =
        "Tesseract and Poppler (\"apt install tesseract-ocr poppler-utils\" or \"brew install tesseract poppler\")";
    private const string BetterCopy = "use a sharper scan, or the file that it was printed from";
    private const int MostPages = 200;
    private const int MostPictures = 500;
    private const long MostPixels = 40_000_000;
    private const int LongestStamp = 300;
    private const int ShortestRule = 25;
    private const int FewestOutlines = 200;

    private static readonly bool[] Tries = [false, true];
    private static readonly HashSet<string> FrontWords = ProseHeuristics.Set(
        "bylaws by-laws constitution rules contents index association society club president secretary"
    );

    private readonly List<int> numbers = [];

    // Pictures that lay under running text, such as a letterhead.
    private readonly HashSet<(int Width, int Bytes)> backgrounds = [];

    private string advice = into.HowToUse(Tesseract);
    private bool canRecognise = into.Programs is not null;

    public int Count => numbers.Count;

    /// <summary>A PDF with the words of a picture file.</summary>
    public static byte[] OfPicture(byte[] picture, ExtractedLineCollector into)
    {
        foreach (var mayBeTurned in Tries)
        {
            var words = into.Programs?.Recognise(picture, mayBeTurned, into.Cancel) ?? throw Refusal(into, into.HowToUse(Tesseract));
            if (words.Length == 0)
                throw into.Broken();
            using var recognised = PdfDocument.Open(words);
            var illegible = recognised.GetPages().Where(page => !IsLegible(LinesOf(page, page, into))).Select(page => page.Number).ToList();
            if (illegible.Count == recognised.NumberOfPages)
                continue;
            if (illegible.Count > 0)
                into.TellOfUnread($"{Named(illegible)} not legible. To have it read, {BetterCopy}.", illegible);
            return words;
        }
        throw Refusal(into, BetterCopy);
    }

    public static void TellOfRecognised(List<PdfLine> lines, ExtractedLineCollector into)
    {
        into.RecognisedPages.UnionWith(lines.Where(line => line.IsRecognised).Select(line => line.Page));
        if (into.RecognisedPages.Count > 0)
            into.Tell(
                $"{Named([.. into.RecognisedPages.Order()])} read by text recognition (OCR), which can misread numbers and miss lines. Check the quotations against the scan."
            );
    }

    public void Inspect(Page page, List<PdfLine> lines)
    {
        var isGarbled = IsGarbled(page, lines);
        if (isGarbled)
            lines.Clear();
        var isOutlined =
            Letters(lines) < LongestStamp && page.Paths.Sum(path => path.Count(shape => shape.Commands.Count > 6)) >= FewestOutlines;
        if (isGarbled || isOutlined || (!lines.Exists(line => line.IsRecognised) && HasLargePicture(page, lines)))
            numbers.Add(page.Number);
    }

    /// <summary>Replaces the lines of the pages that were found.</summary>
    public void Recognise(List<List<PdfLine>> pages)
    {
        if (Count > MostPages)
            (canRecognise, advice) = (false, $"save the by-laws as a file of their own, with at most {MostPages} scanned pages");
        var unread = new List<int>();
        foreach (var (done, number) in numbers.Index())
        {
            var own = pages[number - 1];
            var seen = canRecognise ? RecognisedIfPossible(pdf.GetPage(number), own) : null;
            if (seen is null)
                unread.Add(number);
            else if (own.Count == 0 || Letters(seen) >= Letters(own) + ShortestRule)
                pages[number - 1] = seen;
            into.Report((double)(pages.Count - Count + done + 1) / pages.Count);
        }
        if (unread.Count == 0)
            return;
        var hasText = unread.ToLookup(number => Letters(pages[number - 1]) >= LongestStamp);
        if (hasText[false].Count() == pages.Count || pages.TrueForAll(page => page.Count == 0))
            throw Refusal(into, advice);
        foreach (var alike in hasText)
        {
            var cause = alike.Key
                ? "read only in part: a picture there may show more text"
                : "not read: Apparat finds only a picture there";
            into.TellOfUnread($"{Named([.. alike])} {cause}. To have it read, {advice}.", [.. alike]);
        }
    }

    private static DocumentException Refusal(ExtractedLineCollector into, string advice) =>
        into.Refusal(DocumentProblem.Scan, $"is a scan whose text Apparat could not recognise: {advice}");

    private static int Letters(IEnumerable<PdfLine> lines) => lines.Sum(line => line.Text.Count(char.IsLetter));

    // The back of a sheet, drawn in shades of grey (PGM), has less ink than one word.
    private static bool IsBlank(byte[]? drawn) =>
        drawn is [(byte)'P', (byte)'5', ..] && drawn.Count(shade => shade < 200) < drawn.Length / 5000;

    // A cover, the contents and a page of signatures have no sentences.
    private static bool IsLegible(List<PdfLine> lines)
    {
        var words = lines.SelectMany(line => line.Text.Split(' ')).ToList();
        return EnglishDetector.IsEnglish(words)
            || (
                (Letters(lines) < LongestStamp || words.Contains("contents", StringComparer.OrdinalIgnoreCase))
                && words.Exists(FrontWords.Contains)
            );
    }

    private static List<PdfLine> LinesOf(Page recognised, Page original, ExtractedLineCollector into)
    {
        var scale = Math.Max(original.Width, original.Height) / Math.Max(recognised.Width, recognised.Height);
        return PdfLayout.Lines(
            PdfPageGlyphs.Of(recognised, new(recognised, [], []), new([], []), scale, into),
            original.Number,
            besideBefore: [],
            into
        );
    }

    // "Pages 1 to 3, 7 were"
    public static string Named(List<int> pages)
    {
        var ranges = pages
            .Index()
            .GroupBy(page => page.Item - page.Index, page => page.Item)
            .Select(range => range.Count() > 2 ? $"{range.First()} to {range.Last()}" : string.Join(", ", range));
        return pages is [var only] ? $"Page {only} was" : $"Pages {string.Join(", ", ranges)} were";
    }

    // A font need not say which letters its shapes stand for.
    private static bool IsGarbled(Page page, List<PdfLine> lines) =>
        page.Letters.Count >= LongestStamp
        && 10
            * page.Letters.Count(letter =>
                letter.Value is [] or [< '\t' or (> '\r' and < ' ') or (>= '\uE000' and <= '\uF8FF') or '\uFFFD']
            )
            > page.Letters.Count
        && !lines.Exists(line => ProseHeuristics.HasVerb(line.Text));

    private bool HasLargePicture(Page page, List<PdfLine> lines)
    {
        var area = 0.0;
        foreach (var picture in page.GetImages().Take(MostPictures))
        {
            PdfPoint[] corners = [picture.BoundingBox.BottomLeft, picture.BoundingBox.TopRight];
            var (bottom, top, width) = (corners.Min(p => p.Y), corners.Max(p => p.Y), Math.Abs(corners[1].X - corners[0].X));
            var over = lines.FindAll(line => line.Y > bottom && line.Y < top && !line.IsNearEdge);
            var identity = (picture.WidthInSamples, picture.RawMemory.Length);
            if (Letters(over) >= LongestStamp)
                backgrounds.Add(identity);
            if (backgrounds.Contains(identity))
                continue;
            var isBetweenRules =
                over.Count == 0
                && lines.Exists(line => line.Y > top && ProseHeuristics.HasVerb(line.Text))
                && lines.Exists(line => line.Y < bottom && ProseHeuristics.HasVerb(line.Text));
            if (lines.Count == 0 || (isBetweenRules && width > page.Width / 2 && top - bottom > lines[0].Size))
                return true;
            area += width * (top - bottom);
        }
        return area > page.Width * page.Height / 5;
    }

    private List<PdfLine>? RecognisedIfPossible(Page page, List<PdfLine> own)
    {
        try
        {
            return Recognised(page, own);
        }
        catch (IOException e)
        {
            canRecognise = false;
            return Failed(e.Message);
        }
    }

    private List<PdfLine>? Recognised(Page page, List<PdfLine> own)
    {
        var drawn = into.Programs!.Draw(bytes, page.Number, into.Cancel);
        if (IsBlank(drawn))
            return own;
        var hasText = Letters(own) >= LongestStamp;
        if (
            (
                drawn is [_, ..] ? drawn
                : hasText ? null
                : into.Briefly(() => OnlyPicture(page))
            )
            is not { } picture
        )
            return Failed(drawn is null ? into.HowToUse(Poppler) : BetterCopy);
        foreach (var mayBeTurned in Tries)
        {
            var words = into.Programs.Recognise(picture, mayBeTurned, into.Cancel);
            canRecognise = words is not null;
            if (words is null or [])
                return Failed(words is null ? into.HowToUse(Tesseract) : BetterCopy);
            using var recognised = PdfDocument.Open(words);
            var lines = LinesOf(recognised.GetPage(1), page, into);
            // A stamp is legible even where the page under it is not.
            if (IsLegible(lines) && (hasText || lines.Exists(line => !line.IsNearEdge) || Letters(lines) >= Letters(own) + ShortestRule))
                return lines;
        }
        return Failed(BetterCopy);
    }

    private List<PdfLine>? Failed(string repair)
    {
        advice = repair;
        return null;
    }

    // Most scanners store a page as one picture, which needs no program to draw it.
    private static byte[]? OnlyPicture(Page page)
    {
        if (page.GetImages().Take(2).ToList() is not [var picture] || (long)picture.WidthInSamples * picture.HeightInSamples > MostPixels)
            return null;
        return picture.RawBytes is [0xFF, 0xD8, 0xFF, ..] ? picture.RawBytes.ToArray()
            : picture.TryGetPng(out var png) ? png
            : null;
    }
}
