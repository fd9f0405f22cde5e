namespace Apparat.Files;

/// <summary>In a table without lines, a number and a topic may stand beside the middle of their rule. The file still stores them first.</summary>
internal static class PdfRowAligner
{
    private const int MostLines = 6;

    // In sizes of type.
    private const double HalfOfATallRow = 8;

    /// <summary>Moves each such cell up to the first line of its row.</summary>
    public static List<Glyph> AtTheTop(List<Glyph> glyphs)
    {
        var (lines, rises) = (Lines(glyphs), new Dictionary<Glyph, double>(ReferenceEqualityComparer.Instance));
        foreach (var (at, number) in lines.Index().Where(line => BeginsWithNumber(line.Item)))
        {
            var cells = CellsFrom(lines, at);
            var top = cells.Max(cell => cell[0][0].Y);
            if (top - number[0].Y > HalfOfATallRow * number[0].Size || cells[0].Count > 1 || cells[^1][^1][0].Y > number[0].Y + 1)
                continue;
            foreach (var cell in cells)
                cell.ForEach(line => line.ForEach(glyph => rises.TryAdd(glyph, top - cell[0][0].Y)));
        }
        return glyphs.ConvertAll(glyph => rises.GetValueOrDefault(glyph) is > 0 and var rise ? glyph with { Y = glyph.Y + rise } : glyph);
    }

    // The letters that follow each other in the file at one height, with their blanks and raised marks.
    private static List<List<Glyph>> Lines(List<Glyph> glyphs)
    {
        var lines = new List<List<Glyph>>();
        foreach (var glyph in glyphs.Where(glyph => glyph.StoredLine is not null))
        {
            var offset = lines is [.., [var first, ..]] ? Math.Abs(glyph.Y - first.Y) / first.Size : double.MaxValue;
            if (offset < 0.2 || (offset < 0.6 && glyph.Size < lines[^1][0].Size))
                lines[^1].Add(glyph);
            else if (!glyph.IsSpace)
                lines.Add([glyph]);
        }
        return lines;
    }

    private static bool BeginsWithNumber(List<Glyph> line)
    {
        var word = line.TakeWhile((glyph, at) => at == 0 || (!glyph.IsSpace && glyph.Left - line[at - 1].Right < 0.5 * glyph.Size));
        return ExtractedLineCollector.Folded(string.Concat(word.Select(glyph => glyph.Text))) is [_, ..] text && PdfColumn.IsNumber(text);
    }

    // Each cell is a run of lines below one another, to the right of the cell before.
    private static List<List<List<Glyph>>> CellsFrom(List<List<Glyph>> lines, int first)
    {
        List<List<List<Glyph>>> cells =
        [
            [lines[first]],
        ];
        foreach (var line in lines.Skip(first + 1))
        {
            var (cell, start) = (cells[^1], line[0]);
            var right = cell.Max(above => above[^1].Right);
            if (start.Left > right && cell.Count <= MostLines && start.Y > cell[^1][0].Y - start.Size)
                cells.Add([line]);
            else if (cells.Count > 1 && start.Y < cell[^1][0].Y && start.Left < right && start.Left > cells[^2][0][^1].Right)
                cell.Add(line);
            else
                break;
        }
        return cells;
    }
}
