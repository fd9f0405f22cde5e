using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Leaves out the running heads, feet and page numbers of a PDF.</summary>
internal static partial class PdfRunningHeads
{
    private const int LinesAtAnEdge = 3;
    private const int FewestLinesForMargins = 3;

    // As a share of the height of the page.
    private const double WidestMargin = 0.3;

    // From one base line to the next, in sizes of type: more than the step within a paragraph, and than that between two.
    private const double Apart = 1.7;
    private const double FarApart = 2.6;

    [GeneratedRegex(@"\b(x{0,3}(ix|iv|vi{0,3}|i{1,3})|x{1,3})\b", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex RomanNumber { get; }

    [GeneratedRegex(
        @"\((continued|cont['’]?d?\.?)\)$|, continued$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Continued { get; }

    public static void Remove(List<List<PdfLine>> pages)
    {
        var all = pages.SelectMany(page => page).ToList();
        if (all.Count == 0)
            return;
        var bodySize = PdfLine.UsualSize(all);
        var leading = PdfLineBreaks.Leading(all);
        RemoveAtSides(pages);
        var found = AtEdge(pages, direction: 1, bodySize, leading).Concat(AtEdge(pages, direction: -1, bodySize, leading)).ToHashSet();
        pages.ForEach(page => page.RemoveAll(line => line.Cell is null && found.Contains(line)));
    }

    // The direction is 1 for the top of the page, and -1 for its bottom.
    private static HashSet<PdfLine> AtEdge(List<List<PdfLine>> pages, int direction, double bodySize, double leading)
    {
        var inwards = pages.ConvertAll(page => page.OrderByDescending(line => direction * line.Y).ToList());
        var near = inwards.SelectMany(Edge).ToList();
        var apart = inwards
            .SelectMany(page => StandingApart(page, bodySize))
            .Where(line => line.Height is < WidestMargin or > 1 - WidestMargin)
            .ToList();
        var heads = Recurring([.. near.Union(apart)], pages.Count).ToHashSet();
        heads.UnionWith(near.Where(line => IsPageNumber(line) || (Continued.IsMatch(line.Text) && !line.IsInSentence)));

        // Footnotes may differ only in their numbers.
        heads.RemoveWhere(line => line is { IsReferredTo: true, IsUnderRule: true });
        KeepParagraphsWhole(heads, pages, leading);
        if (direction > 0)
            heads.UnionWith(Interrupting(pages, leading));

        // A head may differ from page to page, or be printed once. It then shows by standing outside the text of every page.
        var text = inwards.SelectMany(page => page).Except(apart).Except(heads).ToList();
        var textEdge = text.Select(line => direction * line.Height).DefaultIfEmpty(1).Max();
        heads.RemoveWhere(line => IsRule(line) && text.Exists(other => Reaches(other, line)));
        var outside = apart.FindAll(line => direction * line.Height > textEdge + 0.015 && !line.IsRecognised);
        heads.UnionWith(outside.Where(line => IsPageNumber(line) || (pages.Count > 1 && IsNoTitle(line))));
        // A heading may begin each page. It stands closer to its text, or it is bold and none stands above the title.
        heads.UnionWith(
            outside
                .Where(IsFarApart)
                .GroupBy(line => (Level(line), line.Size))
                .Where(same => same.Count() > 1 && !same.All(MayBeBoldHeading))
                .SelectMany(same => same)
        );
        var places = heads.Select(line => (Level(line), line.Size)).ToHashSet();
        heads.UnionWith(outside.Where(line => places.Contains((Level(line), line.Size))));
        return heads;

        // Rules repeat their words, so a line of text may by chance recur at the same height.
        bool IsRule(PdfLine line) =>
            line.Size == bodySize && !line.IsRecognised && (line.IsInSentence || !line.IsOpen) && !IsPageNumber(line);
        bool MayBeBoldHeading(PdfLine line) => direction > 0 && line.Page > 1 && line.Size >= bodySize && line.Bold.Length > 0;
        bool Reaches(PdfLine other, PdfLine line) => other.Size >= bodySize && direction * (line.Y - other.Y) < other.Size;
        bool IsNoTitle(PdfLine line) =>
            (direction < 0 || line.Page > 1) && (line.Size < bodySize || (line.Bold.Length == 0 && !MayBeItem(line)));
        // An item of a list may happen to stand higher or lower than all other text.
        bool MayBeItem(PdfLine line) => text.Exists(other => Math.Abs(other.Left - line.Left) < 1) && !IsFarApart(line);
        bool IsFarApart(PdfLine line) => !text.Exists(other => other.Page == line.Page && Math.Abs(other.Y - line.Y) < FarApart * bodySize);
    }

    // A line of a paragraph is no head, even if it recurs.
    private static void KeepParagraphsWhole(HashSet<PdfLine> heads, List<List<PdfLine>> pages, double leading)
    {
        bool AreNeighbours(PdfLine one, PdfLine other) =>
            (one.IsRightBelow(other) || other.IsRightBelow(one))
            && one.HasSizeOf(other)
            && Math.Abs(one.Y - other.Y) < 1.1 * leading * one.Size;
        bool IsText(PdfLine line) =>
            !line.IsRecognised
            && (line.IsInSentence || !line.IsOpen)
            && !IsPageNumber(line)
            && pages[line.Page - 1].Exists(other => !heads.Contains(other) && AreNeighbours(line, other));

        for (var i = 0; i < LinesAtAnEdge; i++)
            heads.ExceptWith([.. heads.Where(IsText)]);
    }

    // A head that looks like a heading shows where a sentence runs past it. Then the lines at its place on other pages are heads too.
    private static IEnumerable<PdfLine> Interrupting(List<List<PdfLine>> pages, double leading)
    {
        var tops = pages.Where(page => page is [var top, var next, ..] && IsAboveText(top, next)).ToList();
        var places = tops.Where(page => page[0].Page > 1 && GoesOn(pages[page[0].Page - 2], page[1]))
            .Select(page => (Level(page[0]), page[0].Size))
            .ToHashSet();
        var textTop = pages.SelectMany(page => page).Where(line => line.IsInSentence).Select(line => line.Y).DefaultIfEmpty().Max();
        return tops.Select(page => page[0]).Where(top => top.Y > textTop + top.Size && places.Contains((Level(top), top.Size)));

        bool IsAboveText(PdfLine top, PdfLine next) =>
            top is { IsOpen: true, IsInSentence: false, IsRecognised: false } && top.Y - next.Y > 1.15 * leading * next.Size;
        static bool GoesOn(List<PdfLine> before, PdfLine next) =>
            before.FindLast(line => line.IsInSentence || !line.IsOpen) is { IsOpen: true } cut
            && (next.BeginsSmall || (ProseHeuristics.BreaksOff(cut.Text) && !next.IsLabelled && !ProseHeuristics.IsStatement(next.Text)));
    }

    // Words or numbers that recur to the left or the right of all the text.
    private static void RemoveAtSides(List<List<PdfLine>> pages)
    {
        var beside = new List<PdfLine>();
        var piecesOfPages = pages.ConvertAll(page => page.SelectMany(line => line.Parts.Concat(line.Captions)).ToList());
        var allText = piecesOfPages.SelectMany(pieces => pieces).Where(piece => piece.IsInSentence).ToList();
        foreach (var pieces in piecesOfPages)
        {
            // A few lines do not show where the margins are.
            var text = pieces.FindAll(piece => piece.IsInSentence) is { Count: >= FewestLinesForMargins } own ? own : allText;
            if (text.Count < FewestLinesForMargins)
                continue;
            var (left, right) = (text.Min(piece => piece.Left), text.Max(piece => piece.Right));
            // More would be a column of numbers or topics.
            if (pieces.FindAll(piece => piece.Right < left || piece.Left > right) is { Count: <= 2 } few)
                beside.AddRange(few.Where(piece => piece is { IsLabelled: false, IsRecognised: false, Cell: null }));
        }
        var found = Recurring(beside, pages.Count).Where(piece => !piece.IsInSentence).ToLookup(piece => (piece.Page, piece.Left, piece.Y));
        bool IsKept(PdfLine piece) => !found.Contains((piece.Page, piece.Left, piece.Y));
        foreach (var page in pages)
        {
            for (var i = page.Count - 1; i >= 0; i--)
            {
                page[i] = page[i] with { Captions = page[i].Captions.FindAll(IsKept) };
                var kept = page[i].Parts.FindAll(IsKept);
                if (kept.Count == 0)
                    page.RemoveAt(i);
                else if (kept.Count < page[i].Pieces.Count)
                    page[i] = Joined(kept);
            }
        }
    }

    private static PdfLine Joined(List<PdfLine> pieces) =>
        pieces is [var only]
            ? only
            : pieces[0] with
            {
                Text = string.Join(' ', pieces.Select(piece => piece.Text)),
                Right = pieces[^1].Right,
                Pieces = pieces,
            };

    private static IEnumerable<PdfLine> Recurring(List<PdfLine> lines, int pageCount) =>
        lines
            .GroupBy(line =>
                (line.IsLabelled ? line.Text : HeaderFooterFinder.WithoutDigits(RomanNumber.Replace(line.Text, "")), Level(line))
            )
            .Where(same => same.Count() >= Math.Clamp(pageCount / 3, 2, 4) && (same.Count() >= pageCount / 3 || same.First().IsOpen))
            .SelectMany(same => same);

    private static double Level(PdfLine line) => line.IsRecognised ? 0 : Math.Round(line.Y / 2);

    private static bool IsPageNumber(PdfLine line) =>
        line.Text.All(char.IsAsciiDigit)
        || HeaderFooterFinder.IsPageNumber(RomanNumber.Replace(line.Text, "1"))
        || (char.IsLower(line.Text[0]) && RomanNumber.Match(line.Text).Length == line.Text.Length);

    private static IEnumerable<PdfLine> Edge(List<PdfLine> inwards)
    {
        var count = inwards.Take(LinesAtAnEdge).TakeWhile(line => line.IsNearEdge).Count();
        while (count > 0 && count < inwards.Count && Math.Abs(inwards[count].Y - inwards[count - 1].Y) < inwards[count].Size)
            count--;
        return inwards.Take(count);
    }

    // The outermost lines of a page, if a gap parts them from the rest and they are neither a rule nor a heading.
    private static List<PdfLine> StandingApart(List<PdfLine> inwards, double bodySize)
    {
        var count = 0;
        foreach (var line in inwards.Take(Math.Min(LinesAtAnEdge, inwards.Count - 1)).TakeWhile(line => MayBeHead(line, bodySize)))
        {
            var next = inwards[++count];
            if (Math.Abs(line.Y - next.Y) > Apart * (next.Size < bodySize ? bodySize : line.Size))
                return inwards[..count];
        }
        return [];
    }

    private static bool MayBeHead(PdfLine line, double bodySize)
    {
        if (line.Size > bodySize || ProseHeuristics.HasVerb(line.Text) || ProseHeuristics.BreaksOff(line.Text))
            return false;
        var isPhrase = line.IsOpen && (line.Size < bodySize || !(line.BeginsSmall || line.IsLabelled));
        return isPhrase || IsPageNumber(line);
    }
}
