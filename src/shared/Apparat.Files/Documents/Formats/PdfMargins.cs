namespace Apparat.Files;

/// <summary>Where the full lines of each column begin and end. In a book, left and right pages differ in that.</summary>
internal sealed class PdfMargins
{
    private const double LeastShift = 5;

    private readonly Dictionary<((int, int) Frame, int Side), (double Left, double Right)> margins = [];

    public PdfMargins(List<PdfLine> lines)
    {
        foreach (var frame in lines.GroupBy(line => line.Frame))
        {
            var sides = frame.GroupBy(line => line.Page % 2).ToDictionary(side => side.Key, Around);
            var isMirrored = sides.Count == 2 && IsShifted(sides[0], sides[1]);
            foreach (var (side, own) in sides)
                margins[(frame.Key, side)] = isMirrored ? own : Around(frame);
        }
    }

    public (double Left, double Right) Of(PdfLine line) => margins[(line.Frame, line.Page % 2)];

    private static (double Left, double Right) Around(IEnumerable<PdfLine> lines) =>
        (lines.Min(line => line.Left), lines.Select(line => line.Right).Order().ElementAt(lines.Count() * 9 / 10));

    private static bool IsShifted((double Left, double Right) one, (double Left, double Right) other)
    {
        var (left, right) = (one.Left - other.Left, one.Right - other.Right);
        return Math.Abs(left) > LeastShift && Math.Abs(left - right) < Math.Abs(left) / 2;
    }
}
