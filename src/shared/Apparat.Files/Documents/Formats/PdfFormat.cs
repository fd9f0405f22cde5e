using UglyToad.PdfPig;
using UglyToad.PdfPig.Exceptions;

namespace Apparat.Files;

/// <summary>A PDF has letters at places and nothing else, so paragraphs, headings and footnotes are told from the layout.</summary>
internal static class PdfFormat
{
    private const int MostPages = 2_000;

    public static void ReadPicture(byte[] picture, ExtractedLineCollector into) =>
        Read(ScannedPageRecogniser.OfPicture(picture, into), into);

    public static void Read(byte[] bytes, ExtractedLineCollector into)
    {
        var pages = Pages(bytes, into);
        var beside = pages.SelectMany(page => page).Where(line => line.IsBesideText).ToList();
        pages.ForEach(page => page.RemoveAll(line => line.IsBesideText));
        PdfRunningHeads.Remove(pages);
        pages = pages.ConvertAll(PdfReadingChooser.Choose);
        var restore = PdfLigatureRepairer.Learn(pages.SelectMany(page => page).Select(line => line.Text));
        PdfLine Repaired(PdfLine line) =>
            line with
            {
                Text = restore(line.Text),
                Bold = restore(line.Bold),
                Captions = line.Captions.ConvertAll(Repaired),
            };
        var all = pages.SelectMany(page => page).Select(Repaired).ToList();
        if (LineNumberRemover.Without(all.ConvertAll(line => line.Text)) is { } texts)
            all =
            [
                .. all.Zip(texts, (line, words) => line with { Text = words, HasFootnoteMark = false }).Where(line => line.Text.Length > 0),
            ];
        if (all.Count == 0)
        {
            TellOfPages(beside, into);
            return;
        }
        var bodySize = PdfLine.UsualSize(all);
        // Text recognition only guesses the size of type.
        all = all.ConvertAll(line => line.IsRecognised ? line with { Size = bodySize } : line);
        ScannedPageRecogniser.TellOfRecognised(all, into);
        var footnotes = PdfFootnotes.In(all, bodySize);
        var text = all.Except(footnotes).ToList();
        var strays = PdfStrayLines.In(text, bodySize);
        var rules = PdfInterruptions.MoveOutOfSentences([.. text.Except(strays)]);
        // Long footnotes may outweigh the text.
        bodySize = rules.Count > 0 ? PdfLine.UsualSize(rules) : bodySize;
        if (PdfOrderChecker.Check(rules) is [_, ..] disordered)
            into.Tell(
                $"{ScannedPageRecogniser.Named(disordered)} read in an order that does not fit the numbers of the clauses. Check the quotations from there."
            );
        TellOfPages([.. rules, .. beside], into);
        Write(rules, bodySize, areNotes: false, into);
        Write(footnotes, bodySize, areNotes: true, into);
        SetAside([.. beside.Select(Repaired), .. strays], into);
    }

    private static List<List<PdfLine>> Pages(byte[] bytes, ExtractedLineCollector into)
    {
        try
        {
            using var pdf = PdfDocument.Open(bytes, new() { FilterProvider = new PdfSizeLimitedFilters(into), UseActualText = true });
            if (pdf.NumberOfPages > MostPages)
                throw into.TooLong();
            var (pages, scans) = (new List<List<PdfLine>>(), new ScannedPageRecogniser(bytes, pdf, into));
            pdf.AddPageFactory<List<PdfPaint>, PdfPaintRecorder.Factory>();
            var withHiddenWords = new List<int>();
            var watermarks = new HashSet<(string Signs, double Y)>();
            foreach (var page in pdf.GetPages())
            {
                into.CountUnpacked(page.Letters.Count);
                var markings = PdfAnnotations.Of(pdf, page);
                var visible = new PdfVisibleLetters(
                    page,
                    [.. into.Briefly(() => PdfPaintRecorder.Of(pdf, page)), .. markings.Covers],
                    markings.Strokes
                );
                if (visible.HasHiddenWords)
                    withHiddenWords.Add(page.Number);
                var sheets = PdfPageGlyphs.Of(page, visible, markings, scale: 1, into).ToList();
                watermarks.UnionWith(sheets.SelectMany(sheet => sheet.Watermarks));
                var besideBefore = pages.LastOrDefault([]).FindAll(line => line.IsBesideText);
                pages.Add(PdfLayout.Lines(sheets, page.Number, besideBefore, into));
                scans.Inspect(page, pages[^1]);
                into.Report((double)(page.Number - scans.Count) / pdf.NumberOfPages);
            }
            // On a page that is not full, a watermark may cover no text.
            pages.ForEach(page => page.RemoveAll(line => watermarks.Contains((line.Text.Replace(" ", ""), line.Y))));
            scans.Recognise(pages);
            if (withHiddenWords.Count > 0)
                into.Tell($"{ScannedPageRecogniser.Named(withHiddenWords)} read without words that are covered or cannot be seen.");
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

    private static void TellOfPages(List<PdfLine> lines, ExtractedLineCollector into)
    {
        if (into.PagesWithBalloons.Count > 0)
            into.Tell(
                $"{ScannedPageRecogniser.Named([.. into.PagesWithBalloons])} read without the comments and tracked changes in the margin."
            );
        List<int> unsure = [.. lines.Where(line => line.IsUnsure).Select(line => line.Page).Distinct().Order()];
        if (unsure.Count > 0)
            into.TellOfUnread(
                $"{ScannedPageRecogniser.Named(unsure)} read only in part: some words there overlap, are covered, are drawn over or have no clear order, so Apparat has set their sentences aside. Use the word processor's file if you have it.",
                unsure
            );
    }

    // A name or an address is no rule, but a sentence might be one.
    private static void SetAside(List<PdfLine> lines, ExtractedLineCollector into)
    {
        var blocks = PdfLine
            .InBlocks(lines)
            .Select(block => (block[0].Page, Text: LineEndHyphenResolver.Joined(block.Select(line => line.Text)), block[0].IsUnsure))
            .ToList();
        foreach (var (page, text, _) in blocks.DistinctBy(block => block.Text))
            into.Add(new(text, new(1, page), LineBreakKind.Paragraph) { IsNote = true });
        var sentences = blocks.FindAll(block =>
            !block.IsUnsure && block.Text.Contains(' ') && (ProseHeuristics.HasVerb(block.Text) || ProseHeuristics.EndsSentence(block.Text))
        );
        if (sentences.Count == 0)
            return;
        var pages = ScannedPageRecogniser.Named([.. sentences.Select(block => block.Page).Distinct().Order()]);
        var beginnings = ProseHeuristics.Beginnings([.. sentences.Select(block => block.Text).Distinct()]);
        into.Tell($"{pages} read without words that stand apart from the running text: {beginnings}. Check that they are not rules.");
    }

    private static void Write(List<PdfLine> lines, double bodySize, bool areNotes, ExtractedLineCollector into)
    {
        var headingSizes = lines.Select(line => line.Size).Where(size => size > 1.12 * bodySize).Distinct().OrderDescending().ToList();
        var margins = new PdfMargins(lines);
        var gaps = PdfLineBreaks.Before(lines, margins);
        var (number, table, cellStarts) = (0, new TableRowInterpreter(into), new List<int>());
        foreach (var (at, line) in lines.Index())
        {
            if (line.Cell is not null && (at == 0 || lines[at - 1].Cell != line.Cell))
                cellStarts.Add(into.Lines.Count);
            number = at > 0 && lines[at - 1].Page == line.Page ? number + 1 : 1;
            var beginsNote = areNotes && (line.HasFootnoteMark || line.IsReferredTo);
            into.Add(
                new(
                    beginsNote ? string.Concat(line.Text.SkipWhile(char.IsAsciiDigit)) : line.Text,
                    new(number, line.Page),
                    beginsNote ? LineBreakKind.Paragraph : gaps[at]
                )
                {
                    Indent = (int)((line.Left - margins.Of(line).Left) / (bodySize / 2)),
                    HeadingLevel = headingSizes.IndexOf(line.Size) + 1,
                    Bold = line.Bold,
                    Margin = LineEndHyphenResolver.Joined(line.Captions.Select(caption => caption.Text)),
                    IsNote = areNotes,
                    IsUnsure = line.IsUnsure,
                }
            );
            if (line.Cell is null || line.Cell.Row == lines.ElementAtOrDefault(at + 1)?.Cell?.Row)
                continue;
            table.Finish([.. cellStarts, into.Lines.Count]);
            cellStarts.Clear();
        }
    }
}
