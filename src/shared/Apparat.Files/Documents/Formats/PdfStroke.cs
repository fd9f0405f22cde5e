using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Graphics;
using UglyToad.PdfPig.Graphics.Colors;

namespace Apparat.Files;

/// <summary>A straight piece of a line that may have been drawn by hand. Nobody can tell whether it strikes out the letters under it.</summary>
internal readonly record struct PdfStroke(PdfPoint From, PdfPoint To)
{
    /// <summary>In points. A thinner level line is typeset, and strikes out or underlines for certain.</summary>
    public const double ThinnestBar = 1.6;

    public const int MostOnAPage = 100_000;

    private const double ThickestBar = 5;

    /// <summary>A pen's stroke may be stored as a filled outline. A taller one is a drawing or a watermark.</summary>
    private const double TallestOutline = 20;

    private const double Straight = 0.1;
    private const double Pale = 0.7;
    private const int PiecesOfACurve = 4;

    private bool IsSlanted => Math.Abs(To.X - From.X) > Straight && Math.Abs(To.Y - From.Y) > Straight;

    /// <summary>Those of the page's own drawing. The sides of frames and tables are none.</summary>
    public static IEnumerable<PdfStroke> On(Page page) => page.Paths.SelectMany(In);

    public static IEnumerable<PdfStroke> Through(IReadOnlyList<PdfPoint> points) =>
        points.Zip(points.Skip(1), (from, to) => new PdfStroke(from, to));

    public static bool IsPale(double red, double green, double blue) => red + green + blue > 3 * Pale;

    public bool ComesWithin(double reach, double height) =>
        Math.Min(From.Y, To.Y) < height + reach && Math.Max(From.Y, To.Y) > height - reach;

    public double DistanceTo(PdfPoint point)
    {
        var (run, rise) = (To.X - From.X, To.Y - From.Y);
        var along = (((point.X - From.X) * run) + ((point.Y - From.Y) * rise)) / Math.Max(double.Epsilon, (run * run) + (rise * rise));
        var nearest = Math.Clamp(along, 0, 1);
        var (x, y) = (From.X + (nearest * run) - point.X, From.Y + (nearest * rise) - point.Y);
        return Math.Sqrt((x * x) + (y * y));
    }

    private static IEnumerable<PdfStroke> In(PdfPath path)
    {
        if (path.GetBoundingRectangle() is not { Height: >= ThinnestBar } box)
            return [];
        var isFilledDark = path.IsFilled && IsDark(path.FillColor);
        if (isFilledDark && box.Height < ThickestBar && box.Width > box.Height)
            return [new(box.BottomLeft, box.TopRight)];
        var isInk = (path.IsStroked && IsDark(path.StrokeColor)) || (isFilledDark && box.Height < TallestOutline);
        return isInk ? path.SelectMany(shape => shape.Commands).SelectMany(PiecesOf).Where(piece => piece.IsSlanted) : [];
    }

    private static IEnumerable<PdfStroke> PiecesOf(PdfSubpath.IPathCommand command) =>
        command switch
        {
            PdfSubpath.Line line => [new(line.From, line.To)],
            PdfSubpath.BezierCurve curve => curve.ToLines(PiecesOfACurve).Select(line => new PdfStroke(line.From, line.To)),
            _ => [],
        };

    private static bool IsDark(IColor? colour) =>
        colour is null || (colour is not PatternColor && colour.ToRGBValues() is var (red, green, blue) && !IsPale(red, green, blue));
}
