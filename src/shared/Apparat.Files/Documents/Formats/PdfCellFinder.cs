using Tabula;
using Tabula.Extractors;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Graphics;

namespace Apparat.Files;

/// <summary>Finds the cells that the lines on a page enclose.</summary>
internal static class PdfCellFinder
{
    // In points. Lines that are closer than this count as one, such as the borders of two cells.
    private const double Near = 3.5;

    // A page with more is a drawing, and would take long to search.
    private const int MostEdges = 5000;
    private const int MostCrossings = 2500;

    /// <summary>The cells of each grid of lines. A frame is a grid of one cell.</summary>
    public static IEnumerable<List<PdfRectangle>> Grids(List<PdfRectangle> edges)
    {
        if (edges.Count > MostEdges)
            yield break;
        var xs = Snapped(edges.SelectMany(edge => new[] { edge.Left, edge.Right }));
        var ys = Snapped(edges.SelectMany(edge => new[] { edge.Bottom, edge.Top }));
        var rulings = edges.ConvertAll(edge => Between(xs[edge.Left], ys[edge.Bottom], xs[edge.Right], ys[edge.Top]));
        var (level, upright) = (Joined(rulings.Where(line => line.IsHorizontal)), Joined(rulings.Where(line => line.IsVertical)));
        if (level.Count * upright.Count > MostCrossings)
            yield break;
        foreach (var grid in Connected(level, upright))
        {
            // A table may lack its outer lines, always where a page cuts it.
            var box = PdfPaintRecorder.Around([.. grid.SelectMany(line => new[] { line.P1, line.P2 })]);
            grid.AddRange([Between(box.Left, box.Top, box.Right, box.Top), Between(box.Left, box.Bottom, box.Right, box.Bottom)]);
            grid.AddRange([Between(box.Left, box.Bottom, box.Left, box.Top), Between(box.Right, box.Bottom, box.Right, box.Top)]);
            yield return SpreadsheetExtractionAlgorithm
                .FindCells(Joined(grid.Where(line => line.IsHorizontal)), Joined(grid.Where(line => line.IsVertical)))
                .ConvertAll(cell => cell.BoundingBox);
        }
    }

    /// <summary>The two ends of each straight line that a path draws. A border may be a thin bar, or a box with a hole.</summary>
    public static IEnumerable<PdfPoint[]> EdgesOf(PdfPath path)
    {
        var isOutline = path.IsStroked || path is { IsFilled: true, Count: 2, FillingRule: FillingRule.EvenOdd };
        foreach (var shape in path)
        {
            var lines = shape.Commands.OfType<PdfSubpath.Line>().ToList();
            if (isOutline && lines.Count > 0)
            {
                foreach (var line in lines)
                    yield return [line.From, line.To];
                if (shape.Commands[^1] is PdfSubpath.Close)
                    yield return [lines[^1].To, lines[0].From];
            }
            else if (path.IsFilled && shape.GetBoundingRectangle() is { } bar && Math.Min(bar.Width, bar.Height) < Near)
                yield return [bar.BottomLeft, bar.TopRight];
        }
    }

    private static Ruling Between(double left, double bottom, double right, double top) =>
        new(new PdfPoint(left, bottom), new PdfPoint(right, top));

    private static Dictionary<double, double> Snapped(IEnumerable<double> places)
    {
        var (snapped, first) = (new Dictionary<double, double>(), double.MinValue);
        foreach (var place in places.Order())
            snapped[place] = first = place - first < Near ? first : place;
        return snapped;
    }

    // Tabula joins only neighbours in its list, so a long line over several short ones takes several rounds.
    private static List<Ruling> Joined(IEnumerable<Ruling> pieces)
    {
        var lines = pieces.Select(piece => piece.Clone()).ToList();
        while (Ruling.CollapseOrientedRulings(lines) is var fewer && fewer.Count < lines.Count)
            lines = fewer;
        return lines;
    }

    private static List<List<Ruling>> Connected(List<Ruling> level, List<Ruling> upright)
    {
        var grids = new List<List<Ruling>>();
        foreach (var post in upright)
        {
            var crossing = level.FindAll(line => line.NearlyIntersects(post));
            if (crossing.Count == 0)
                continue;
            var touched = grids.FindAll(grid => grid.Exists(crossing.Contains));
            grids.RemoveAll(touched.Contains);
            grids.Add([post, .. touched.SelectMany(grid => grid).Union(crossing)]);
        }
        return grids;
    }
}
