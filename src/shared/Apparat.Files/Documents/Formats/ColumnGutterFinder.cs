namespace Apparat.Files;

/// <summary>Running text on both sides of a gap tells columns from numbers in a margin or from a table of terms.</summary>
internal static class ColumnGutterFinder
{
    private const int FewestLines = 4;

    /// <summary>Where to cut a page in two. Either side may have columns again.</summary>
    public static double? Gutter(List<PositionedTextRun> stretches)
    {
        if (stretches.Count == 0)
            return null;
        var left = stretches.Min(s => s.Left);
        var width = stretches.Max(s => s.Right) - left;
        int Crossing(double x) => stretches.Count(s => s.Left < x && s.Right > x);
        double Clearest(int from, int to) =>
            Enumerable.Range(2 * from, (2 * (to - from)) + 1).Select(step => left + (width * step / 200)).MinBy(Crossing);

        for (var count = 4; count > 2; count--)
        {
            var gutters = Enumerable.Range(1, count - 1).Select(k => Clearest((100 * k / count) - 6, (100 * k / count) + 6)).ToList();
            var full = stretches.FindAll(s => s.Right - s.Left > 0.6 * width / count && s.Right - s.Left < 1.1 * width / count);
            var filled = full.Where(s => s.Text is [>= 'a' and <= 'z', ..])
                .CountBy(s => gutters.Count(x => x <= s.Left))
                .Count(c => c.Key < count - 1 && c.Value >= FewestLines);
            if (filled == count - 1 && 6 * gutters.Max(Crossing) < full.Count)
                return gutters[1];
        }
        var gutter = Clearest(30, 70);
        var wide = stretches.FindAll(s => s.Right - s.Left > width / 4);
        var (before, after) = (wide.Count(s => s.Right <= gutter), wide.Count(s => s.Left >= gutter));
        return before >= FewestLines && after > 0 && 2 * before > after && 3 * Crossing(gutter) < before + after ? gutter : null;
    }
}
