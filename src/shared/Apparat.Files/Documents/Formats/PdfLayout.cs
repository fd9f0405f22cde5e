using System.Text;
using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>Puts the letters of a page into lines, in reading order.</summary>
internal static class PdfLayout
{
    // Distances as parts of the type size.
    public const double WordGap = 0.14;
    private const double ColumnGap = 0.9;
    private const double SameLine = 0.55;

    private const int LongestStamp = 200;

    // A page with more is a table or a drawing, and would take long to search.
    private const int MostLinesOfRunningText = 400;

    /// <summary>What stood beside the text of the page before does so again if it has the same place, even on a page that is not full.</summary>
    public static List<PdfLine> Lines(IEnumerable<PdfPageGlyphs> sheets, int page, List<PdfLine> besideBefore, ExtractedLineCollector into)
    {
        var lines = new List<PdfLine>();
        foreach (var sheet in sheets)
        {
            var own = Lines(sheet, page, besideBefore);
            // A few words across the text or along its edge are a watermark or a stamp.
            if (
                !sheet.IsMain
                && own.DistinctBy(line => line.Text).Sum(line => line.Text.Length) < LongestStamp
                && !own.Exists(line => ProseHeuristics.HasVerb(line.Text))
            )
                continue;
            foreach (var look in sheet.Looks)
                into.Observe(look);
            if (sheet.HadBalloons)
                into.PagesWithBalloons.Add(page);
            // Text that runs across the lines of a page has no place among them.
            var isAcross = !sheet.IsMain && lines.Count > 0;
            lines.AddRange(isAcross ? own.Select(line => line with { IsBesideText = true }) : own);
        }
        return lines;
    }

    private static List<PdfLine> Lines(PdfPageGlyphs sheet, int page, List<PdfLine> besideBefore)
    {
        var (lines, rest) = (new List<PdfLine>(), sheet.Glyphs);
        foreach (var table in PdfTable.On(sheet))
        {
            var (top, bottom) = (table.Top, table.Bottom);
            lines.AddRange(RunningText(rest.FindAll(glyph => glyph.Middle >= top), sheet, page, besideBefore));
            lines.AddRange(table.Lines(LinesOfCell, besideBefore));
            rest = rest.FindAll(glyph => glyph.Middle < bottom);
        }
        return [.. lines, .. RunningText(rest, sheet, page, besideBefore)];

        List<PdfLine> LinesOfCell(List<Glyph> glyphs) =>
            [
                .. Rows(glyphs)
                    .Select(row => Line(row, sheet, page, column: 0))
                    .Where(line => line.Text.Length > 0)
                    .Select(line => WithBullet(line, sheet.Dots)),
            ];
    }

    private static List<PdfLine> RunningText(List<Glyph> all, PdfPageGlyphs sheet, int page, List<PdfLine> besideBefore)
    {
        all = PdfRowAligner.AtTheTop(all);
        var beside = BesideText(all, sheet, page, besideBefore);
        var glyphsBeside = beside.SelectMany(part => part.Glyphs).ToHashSet();
        var rows = InColumns(Rows(all.Where(glyph => !glyphsBeside.Contains(glyph))), column: 0).ToList();
        var margins = rows.TrueForAll(row => row.Column == 0)
            ? MarginHeadingFinder.Of(rows.ConvertAll(row => WithoutNumber(Stretches(row.Glyphs))))
            : new PositionedTextRun?[rows.Count];
        var lines = new List<PdfLine>();
        foreach (var ((glyphs, column), margin) in rows.Zip(margins))
        {
            var body = margin is null ? glyphs : glyphs.FindAll(glyph => glyph.Left < margin.Left || glyph.Left > margin.Right);
            if (body.Exists(glyph => !glyph.IsSpace) && Line(body, sheet, page, column) is { Text.Length: > 0 } line)
                lines.Add(WithBullet(line, sheet.Dots) with { Pieces = Pieces(body, sheet, page, column) });
            if (margin is { Text.Length: > 0 } && lines.Count > 0)
                lines[^1] = lines[^1] with { Captions = [.. lines[^1].Captions, Caption(margin, page)] };
        }
        return [.. lines, .. beside.Select(part => part.Line)];
    }

    // A topic may stand between a rule and its number.
    private static List<PositionedTextRun> WithoutNumber(List<PositionedTextRun> row) =>
        row is [{ Text: [_, ..] first }, _, _] && PdfColumn.IsNumber(first) ? row[1..] : row;

    // The lines that are no part of the running text, each with its letters.
    private static List<(PdfLine Line, List<Glyph> Glyphs)> BesideText(
        List<Glyph> glyphs,
        PdfPageGlyphs sheet,
        int page,
        List<PdfLine> besideBefore
    )
    {
        var stored = PdfStoredOrder
            .PartsOfLines(glyphs)
            .Select(part => (Line: Line(part, sheet, page, column: 0), Glyphs: part))
            .Where(part => part.Line.Text.Length > 0)
            .ToList();
        if (stored.Count > MostLinesOfRunningText)
            return [];
        var lines = stored.ConvertAll(part => part.Line);
        var roles = PdfSideBySideFinder.In(lines, sheet.Boxes);
        lines.RemoveAll(roles.ContainsKey);
        var found = PdfSidebarFinder.In(lines, sheet.Width).Concat(PdfPullQuoteFinder.In(lines)).Concat(roles.Keys).ToHashSet();
        found.UnionWith(
            lines.Where(line => besideBefore.Exists(earlier => (earlier.Text, earlier.Left, earlier.Y) == (line.Text, line.Left, line.Y)))
        );
        return
        [
            .. from part in stored
            where found.Contains(part.Line)
            select (roles.GetValueOrDefault(part.Line, PdfColumnRole.Aside).Mark(part.Line), part.Glyphs),
        ];
    }

    private static PdfLine Caption(PositionedTextRun words, int page) =>
        new(words.Text, Bold: "", page, Column: 0, words.Left, words.Right, words.Y, words.Size);

    private static List<PdfLine> Pieces(List<Glyph> row, PdfPageGlyphs sheet, int page, int column)
    {
        var parts = PdfStoredOrder.PartsOf(row);
        var pieces = parts.Count > 1 ? parts.ConvertAll(part => WithBullet(Line(part, sheet, page, column), sheet.Dots)) : [];
        return pieces.Exists(piece => piece.Text.Length == 0) ? [] : pieces;
    }

    // Browsers draw a bullet as a shape, not as a letter.
    private static PdfLine WithBullet(PdfLine line, List<PdfRectangle> dots) =>
        dots.FindIndex(dot =>
            dot.Bottom > line.Y - 1
            && dot.Top < line.Y + (0.8 * line.Size)
            && dot.Right < line.Left
            && dot.Right > line.Left - (2 * line.Size)
        )
            is >= 0
                and var at
            ? line with
            {
                Text = $"{ExtractedLine.Bullet} {line.Text}",
                Left = dots[at].Left,
            }
            : line;

    private static List<List<Glyph>> Rows(IEnumerable<Glyph> glyphs)
    {
        var rows = new List<List<Glyph>>();
        foreach (var level in glyphs.GroupBy(glyph => Math.Round(glyph.Y)).OrderByDescending(level => level.Key))
        {
            if (rows.Count == 0 || rows[^1][0].Y - level.Key > SameLine * level.First().Size)
                rows.Add([]);
            rows[^1].AddRange(level);
        }
        return [.. rows.Where(row => !row.TrueForAll(glyph => glyph.IsSpace)).Select(row => row.OrderBy(glyph => glyph.Left).ToList())];
    }

    // A row that crosses the gutter, such as a title, ends the columns above it.
    private static IEnumerable<(List<Glyph> Glyphs, int Column)> InColumns(List<List<Glyph>> rows, int column)
    {
        var stretches = rows.ConvertAll(Stretches);
        if (column > 2 || ColumnGutterFinder.Gutter([.. stretches.SelectMany(row => row)]) is not { } gutter)
            return rows.Select(row => (row, column));
        var ordered = new List<(List<Glyph>, int)>();
        for (int start = 0, end = 0; end <= rows.Count; end++)
        {
            if (end < rows.Count && !IsRunningHead(rows, end) && !stretches[end].Exists(s => s.Left < gutter && s.Right > gutter))
                continue;
            var sides = rows[start..end].SelectMany(row => row).ToLookup(glyph => glyph.Left < gutter);
            ordered.AddRange(InColumns(Rows(sides[true]), (2 * column) + 1));
            ordered.AddRange(InColumns(Rows(sides[false]), (2 * column) + 2));
            if (end < rows.Count)
                ordered.Add((rows[end], column));
            start = end + 1;
        }
        return ordered;
    }

    // A first or last row in small type stays whole, so that it looks the same on pages with and without columns.
    private static bool IsRunningHead(List<List<Glyph>> rows, int index) =>
        (index == 0 || index == rows.Count - 1)
        && rows[index].TrueForAll(glyph => glyph.Size < 0.85 * rows.Skip(rows.Count / 2).Take(3).Min(row => row[^1].Size));

    private static List<PositionedTextRun> Stretches(List<Glyph> row)
    {
        var ink = row.FindAll(glyph => !glyph.IsSpace);
        var (stretches, text, first) = (new List<PositionedTextRun>(), new StringBuilder(), ink[0]);
        var next = 0;
        foreach (var glyph in row)
        {
            text.Append(glyph.Text);
            if (glyph.IsSpace)
                continue;
            var gap = ++next < ink.Count ? (ink[next].Left - glyph.Right) / ink[next].Size : ColumnGap;
            text.Append(gap > WordGap ? " " : "");
            if (gap < ColumnGap)
                continue;
            stretches.Add(new(ExtractedLineCollector.Folded(text.ToString()), first.Left, glyph.Right, first.Y, first.Size));
            text.Clear();
            first = ink[Math.Min(next, ink.Count - 1)];
        }
        return stretches;
    }

    private static PdfLine Line(List<Glyph> row, PdfPageGlyphs sheet, int page, int column)
    {
        var ink = row.FindAll(glyph => !glyph.IsSpace);
        var usual = new[] { ink[ink.Count / 3], ink[ink.Count / 2], ink[ink.Count * 2 / 3] }.MaxBy(glyph => glyph.Size)!;
        bool IsRaised(Glyph glyph) => glyph.Y > usual.Y + (0.2 * usual.Size) && glyph.Size < 0.85 * usual.Size;

        var raised = new StringBuilder();
        var text = new StringBuilder();
        var (boldStart, boldEnd, boldEnded) = (0, 0, false);
        Glyph? before = null;
        foreach (var glyph in row)
        {
            // Some programs make bold type by printing each letter twice.
            var isRepeated = before?.Text == glyph.Text && glyph.Left - before.Left < 0.3 * (glyph.Right - glyph.Left);
            if (raised.Length > 0 && !IsRaised(glyph))
            {
                text.Append(FootnoteMarkRemover.Raised(raised.ToString()));
                raised.Clear();
            }
            if (glyph.Left - before?.Right > WordGap * usual.Size)
                (raised.Length > 0 ? raised : text).Append(' ');
            before = glyph;
            if (!isRepeated && IsRaised(glyph))
                raised.Append(glyph.Text);
            if (isRepeated || IsRaised(glyph))
                continue;
            if (boldEnd == 0)
                boldStart = text.Length;
            text.Append(glyph.Text is "\u00AD" ? "-" : glyph.Text);
            boldEnded |= boldEnd > 0 && !glyph.IsBold && !glyph.IsSpace;
            if (glyph.IsBold && !boldEnded)
                boldEnd = text.Length;
        }
        text.Append(FootnoteMarkRemover.Raised(raised.ToString()));
        var bold = boldEnd == 0 ? "" : text.ToString(boldStart, boldEnd - boldStart);
        var line = new PdfLine(
            ExtractedLineCollector.Folded(text.ToString()),
            bold,
            page,
            column,
            ink[0].Left,
            ink[^1].Right,
            usual.Y,
            Math.Round(2 * usual.Size) / 2
        )
        {
            IsRecognised = sheet.IsRecognised,
            StoredLine = ink.GroupBy(glyph => glyph.StoredLine).MaxBy(same => same.Count())!.Key,
            Face = ink.CountBy(glyph => glyph.Face).MaxBy(face => face.Value).Key,
            IsUnsure =
                !sheet.IsRecognised
                && (ink.Exists(glyph => glyph.IsUnsure) || ink.Zip(ink.Skip(1)).Any(pair => pair.First.Overlaps(pair.Second))),
            Height = usual.Y / sheet.Height,
            HasFootnoteMark =
                (IsRaised(ink[0]) && ink[0].Text is [(>= '0' and <= '9') or '*' or '†'])
                || (
                    usual.Y < 0.25 * sheet.Height
                    && (
                        ink[0].Text is "*" or "†" or "¹" or "²" or "³" or [>= '⁴' and <= '⁹']
                        || (ink[0].Text is [>= '0' and <= '9'] && NumberingLabel.Read(text.ToString()) is null)
                    )
                ),
        };
        return line with
        {
            IsReferredTo = PdfFootnotes.BeginsWithMark(line.Text, sheet.FootnoteMarks),
            IsUnderRule = PdfFootnotes.IsUnderRule(line, sheet.Rules),
        };
    }
}
