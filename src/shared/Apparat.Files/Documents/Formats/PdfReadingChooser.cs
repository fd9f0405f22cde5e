namespace Apparat.Files;

/// <summary>
/// Compares two readings of a page: by the places of its lines, and by their order in the file. Where they differ inside a sentence,
/// the one that reads through is taken. If that does not decide it, the lines are marked as unsure.
/// </summary>
internal static class PdfReadingChooser
{
    private const int FewestWordsOfProse = 4;
    private const double WidestPage = 20_000;

    public static List<PdfLine> Choose(List<PdfLine> page)
    {
        if (page.Exists(line => line is { StoredLine: null, Cell: null }))
            return page;
        var (chosen, done) = (new List<PdfLine>(), 0);
        while (done < page.Count)
        {
            var text = page.Skip(done).TakeWhile(line => line.Cell is null).ToList();
            foreach (var lines in Passages(text))
            {
                done += lines.Count;
                chosen.AddRange(Choose(lines, chosen.LastOrDefault(), page.ElementAtOrDefault(done), firstColumn: -chosen.Count - 1));
            }
            // Cells have their own order.
            if (text.Count == 0)
                chosen.Add(page[done++]);
        }
        return chosen;
    }

    // The lines before and after a passage show whether its beginning and its end fit.
    private static IEnumerable<PdfLine> Choose(List<PdfLine> lines, PdfLine? before, PdfLine? after, int firstColumn)
    {
        var placed = lines.SelectMany(StoredParts).ToList();
        if (placed.Count == 1)
            return lines;
        var flows = new PdfTextFlows(placed.OrderBy(PlaceInFile), placed);
        var stored = flows.InOrder();
        var (byPlace, byFile) = (Joins(before, placed, after), Joins(before, stored, after));
        var (onlyByPlace, onlyByFile) = (byPlace.Except(byFile).ToList(), byFile.Except(byPlace).ToList());

        var goOnBelow = onlyByFile
            .Where(join => GoesOnInProse(join) && join.To.IsRightBelow(join.From))
            .Select(join => join.From)
            .ToHashSet();
        var breaksByPlace = onlyByPlace.Count(join => Breaks(join) || (goOnBelow.Contains(join.From) && !join.To.IsRightBelow(join.From)));
        var breaksByFile = onlyByFile.Count(join => Breaks(join) && (join.To.BeginsSmall || !flows.EndsCaption(join.From)));

        var differsInSentence = onlyByFile.Exists(GoesOnInProse);
        var differsInColumns = onlyByFile.Count > 0 && lines.Count(line => line.Column > 0 && line.BeginsSmall) > 1;
        var fileReadsBetter = breaksByFile == 0 || 2 * breaksByFile < breaksByPlace;
        if (fileReadsBetter && (differsInSentence || differsInColumns))
            return InColumns(stored, firstColumn);
        return !differsInSentence || 2 * breaksByPlace < breaksByFile ? lines : MarkedAsUnsure(lines, onlyByPlace);
    }

    private static List<PdfLine> StoredParts(PdfLine line) =>
        line.Pieces.Exists(piece => piece.StoredLine != line.StoredLine) ? line.Parts : [line];

    // What the file has as one line runs from left to right.
    private static double PlaceInFile(PdfLine piece) => (piece.StoredLine ?? 0) + (piece.Left / WidestPage);

    // The shortest runs of lines that hold the same words in both readings. Where these differ, a run goes on to the end of its sentence.
    private static IEnumerable<List<PdfLine>> Passages(List<PdfLine> page)
    {
        var earliestFrom = new double[page.Count + 1];
        earliestFrom[^1] = double.MaxValue;
        for (var i = page.Count - 1; i >= 0; i--)
            earliestFrom[i] = Math.Min(earliestFrom[i + 1], StoredParts(page[i]).Min(PlaceInFile));
        PdfLine? latest = null;
        for (int start = 0, end = 1; end <= page.Count; end++)
        {
            latest = StoredParts(page[end - 1]).Append(latest).OfType<PdfLine>().MaxBy(PlaceInFile)!;
            var endsInSentence = end < page.Count && end - start > 1 && latest is { IsOpen: true, IsInSentence: true };
            if (endsInSentence || PlaceInFile(latest) > earliestFrom[end])
                continue;
            yield return page[start..end];
            start = end;
        }
    }

    private static List<(PdfLine From, PdfLine To)> Joins(PdfLine? before, List<PdfLine> pieces, PdfLine? after)
    {
        var all = pieces.Prepend(before).Append(after).OfType<PdfLine>().ToList();
        return [.. all.Zip(all.Skip(1))];
    }

    private static bool Breaks((PdfLine From, PdfLine To) join)
    {
        var (from, to) = join;
        if (!from.IsOpen)
            return to.BeginsSmall && ProseHeuristics.EndsSentence(from.Text);
        if (to.IsRightBelow(from) && to.HasSizeOf(from))
            return to.IsLabelled && from.IsInSentence;
        var beginsNextColumn = to.Left > from.Right && to.Y > from.Y + from.Size;
        var goesOn = beginsNextColumn && to.HasSizeOf(from) && !to.IsLabelled;
        return !goesOn && (IsProse(from) || to.BeginsSmall);
    }

    private static bool GoesOnInProse((PdfLine From, PdfLine To) join) =>
        join.From.IsOpen && !join.To.IsLabelled && !Breaks(join) && (IsProse(join.From) || join.To.BeginsSmall);

    private static bool IsProse(PdfLine line) =>
        line.BeginsSmall
        || ProseHeuristics.BreaksOff(line.Text)
        || (
            line.Text.Split(' ').Length >= FewestWordsOfProse
            && !ProseHeuristics.IsHeading(NumberingLabel.After(line.Text), line.Bold.Length > 0)
        );

    // Each run of lines below one another gets margins of its own.
    private static IEnumerable<PdfLine> InColumns(List<PdfLine> pieces, int firstColumn)
    {
        var column = firstColumn;
        foreach (var (at, piece) in pieces.Index())
        {
            var before = pieces[Math.Max(0, at - 1)];
            var beginsRun = at > 0 && !piece.IsRightBelow(before);
            column -= beginsRun ? 1 : 0;
            // A sentence may go on after a footnote.
            var beginsParagraph = beginsRun && !piece.BeginsSmall && before.Size >= piece.Size && !GoesOnInProse((before, piece));
            yield return piece with
            {
                Column = column,
                Gap = beginsParagraph ? LineBreakKind.Paragraph : null,
            };
        }
    }

    private static IEnumerable<PdfLine> MarkedAsUnsure(List<PdfLine> lines, List<(PdfLine From, PdfLine To)> disputed)
    {
        var pieces = disputed
            .Where(join => join.From.IsOpen || join.To.BeginsSmall)
            .SelectMany(join => new[] { join.From, join.To })
            .ToHashSet();
        return lines.Select(line => line with { IsUnsure = line.IsUnsure || StoredParts(line).Exists(pieces.Contains) });
    }
}
