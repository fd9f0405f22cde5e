using Apparat.Documents.Structure;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Exceptions;

namespace Apparat.Documents.Formats;

/// <summary>A PDF has letters at places and nothing else, so paragraphs, headings and footnotes are told from the layout.</summary>
internal static class PdfFormat
{
    private const int MostPages = 2_000;
    private const int LinesAtAnEdge = 3;

    public static void ReadPicture(byte[] picture, ExtractedLineCollector into) =>
        Read(ScannedPageRecogniser.OfPicture(picture, into), into);

    public static void Read(byte[] bytes, ExtractedLineCollector into)
    {
        var pages = Pages(bytes, into);
        RemoveFurniture(pages);
        var restore = PdfLigatureRepairer.Learn(pages.SelectMany(page => page).Select(line => line.Text));
        var all = pages
            .SelectMany(page => page)
            .Select(line => line with { Text = restore(line.Text), Bold = restore(line.Bold) })
            .ToList();
        if (LineNumberRemover.Without(all.ConvertAll(line => line.Text)) is { } texts)
            all =
            [
                .. all.Zip(texts, (line, text) => line with { Text = text, HasFootnoteMark = false }).Where(line => line.Text.Length > 0),
            ];
        if (all.Count == 0)
            return;
        var bodySize = all.GroupBy(line => line.Size).MaxBy(same => same.Sum(line => line.Text.Length))!.Key;
        // Text recognition only guesses the size of type.
        all = all.ConvertAll(line => line.IsRecognised ? line with { Size = bodySize } : line);
        ScannedPageRecogniser.TellOfRecognised(all, into);
        var footnotes = all.GroupBy(line => line.Page).SelectMany(page => Footnotes([.. page], bodySize)).ToList();
        Write([.. all.Except(footnotes)], bodySize, areNotes: false, into);
        Write(footnotes, bodySize, areNotes: true, into);
    }

    private static List<List<PdfLine>> Pages(byte[] bytes, ExtractedLineCollector into)
    {
        try
        {
            using var pdf = PdfDocument.Open(bytes, new() { FilterProvider = new PdfSizeLimitedFilters(into), UseActualText = true });
            if (pdf.NumberOfPages > MostPages)
                throw into.TooLong();
            var (pages, scans) = (new List<List<PdfLine>>(), new ScannedPageRecogniser(bytes, pdf, into));
            foreach (var page in pdf.GetPages())
            {
                into.CountUnpacked(page.Letters.Count);
                pages.Add(PdfLayout.Lines(PdfPageGlyphs.Of(page, PdfAnnotations.Of(pdf, page), scale: 1, into), page.Number, into));
                scans.Inspect(page, pages[^1]);
                into.Report((double)(page.Number - scans.Count) / pdf.NumberOfPages);
            }
            scans.Recognise(pages);
            return pages;
        }
        catch (PdfDocumentEncryptedException)
        {
            throw into.Locked();
        }
        catch (Exception e) when (e is not (DocumentException or OperationCanceledException or TimeoutException))
        {
            // PdfPig reports damage with many kinds of exception, and wraps ours in them.
            into.CountUnpacked(0);
            throw into.Broken(e);
        }
    }

    // A running head is near the edge, apart from the text, and at the same height on many pages.
    private static void RemoveFurniture(List<List<PdfLine>> pages)
    {
        var edges = pages
            .SelectMany(page => Edge([.. page.OrderBy(line => line.Y)]).Union(Edge([.. page.OrderByDescending(line => line.Y)])))
            .ToList();
        var furniture = edges
            .GroupBy(line =>
                (
                    NumberingLabel.Read(line.Text) is null ? HeaderFooterFinder.WithoutDigits(line.Text) : line.Text,
                    line.IsRecognised ? 0 : Math.Round(line.Y / 2)
                )
            )
            .Where(same =>
                same.Count() >= Math.Clamp(pages.Count / 3, 2, 4)
                && (same.Count() >= pages.Count / 3 || !ProseHeuristics.EndsPhrase(same.First().Text))
            )
            .SelectMany(same => same)
            .Concat(edges.Where(line => HeaderFooterFinder.IsPageNumber(line.Text) || line.Text.All(char.IsAsciiDigit)))
            .ToHashSet();
        pages.ForEach(page => page.RemoveAll(furniture.Contains));
    }

    private static IEnumerable<PdfLine> Edge(List<PdfLine> inwards)
    {
        var count = inwards.Take(LinesAtAnEdge).TakeWhile(line => line.IsNearEdge).Count();
        while (count > 0 && count < inwards.Count && Math.Abs(inwards[count].Y - inwards[count - 1].Y) < inwards[count].Size)
            count--;
        return inwards.Take(count);
    }

    private static IEnumerable<PdfLine> Footnotes(List<PdfLine> page, double bodySize) =>
        page.Skip(page.FindLastIndex(line => line.Size >= bodySize) + 1).SkipWhile(line => !line.HasFootnoteMark);

    private static void Write(List<PdfLine> lines, double bodySize, bool areNotes, ExtractedLineCollector into)
    {
        var headingSizes = lines.Select(line => line.Size).Where(size => size > 1.12 * bodySize).Distinct().OrderDescending().ToList();
        var margins = lines
            .GroupBy(line => line.Frame)
            .ToDictionary(
                c => c.Key,
                c => (Left: c.Min(line => line.Left), Right: c.Select(line => line.Right).Order().ElementAt(c.Count() * 9 / 10))
            );
        var steps = lines
            .Zip(lines.Skip(1))
            .Where(pair => char.IsLower(pair.Second.Text[0]))
            .Select(pair => (pair.First.Y - pair.Second.Y) / pair.Second.Size)
            .Where(step => step > 0)
            .Order()
            .ToList();
        var leading = steps.Count > 0 ? steps[steps.Count / 3] : 1.2;
        var (before, number) = ((PdfLine?)null, 0);
        foreach (var line in lines)
        {
            number = before?.Page == line.Page ? number + 1 : 1;
            // Letters are about half as wide as they are high; a little more is allowed so that a full line is never taken for a short one.
            var firstWord = 0.6 * line.Size * ((line.Text + " ").IndexOf(' ') + 2);
            var gap =
                before is null || (areNotes && line.HasFootnoteMark) || (number > 1 && before.Y - line.Y > 1.15 * leading * line.Size)
                    ? LineBreakKind.Paragraph
                : before.Right + firstWord < margins[before.Frame].Right ? LineBreakKind.LineBreak
                : LineBreakKind.Wrap;
            into.Add(
                new(
                    areNotes && line.HasFootnoteMark ? string.Concat(line.Text.SkipWhile(char.IsAsciiDigit)) : line.Text,
                    new(number, line.Page),
                    gap
                )
                {
                    Indent = (int)((line.Left - margins[line.Frame].Left) / (bodySize / 2)),
                    HeadingLevel = headingSizes.IndexOf(line.Size) + 1,
                    Bold = line.Bold,
                    Margin = line.Margin,
                    IsNote = areNotes,
                }
            );
            before = line;
        }
    }
}
