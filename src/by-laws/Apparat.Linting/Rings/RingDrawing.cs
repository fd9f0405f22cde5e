namespace Apparat.Linting;

/// <summary>Draws every circle and chain of choosers, for a page with ring.css or as a file.</summary>
/// <param name="ring">What to draw.</param>
/// <param name="width">The room that it may take at its natural size.</param>
internal sealed class RingDrawing(Ring ring, int width = RingLayout.Wide)
{
    private const int Gap = 24;
    private const int Margin = 6;
    private const double LargestScale = 1.7;
    private const double TallestEnlarged = 420;

    private static readonly TextStyle Heading = new(16, Bold: true);

    private readonly List<Sketch> _sketches = new RingLayout(ring, width).Sketches();

    /// <summary>If it is too wide for a phone, it is drawn a second time, and the style sheet shows one of the two.</summary>
    public Html Figure =>
        WidthOf(_sketches) <= RingLayout.Narrow
            ? Html.In("div.ring", OnPage(_sketches, "any-screen"))
            : Html.In(
                "div.ring",
                OnPage(_sketches, "wide-screen"),
                OnPage(new RingLayout(ring, RingLayout.Narrow).Sketches(), "small-screen")
            );

    private string InWords
    {
        get
        {
            var figures =
                from box in ring.Boxes
                let says = $"{box.Figure} {box.Note}".Trim()
                where says.Length > 0
                select $"{box.Name}: {says}";
            return $"{string.Join(". ", ring.Arrows.Select(ring.Say).Concat(figures).DefaultIfEmpty(ring.Boxes[0].Name))}.";
        }
    }

    /// <summary>An SVG file that needs nothing else, with a title above the ring.</summary>
    public string File(string title)
    {
        var svg = new RingSvg(ring, isOnPage: false);
        var lines = Heading.Wrap(title, Math.Max(RingLayout.Narrow, WidthOf(_sketches)));
        var top = (2 * Gap) + (lines.Count * Heading.LineHeight);
        var (wide, tall) = (Math.Max(Heading.Widest(lines), WidthOf(_sketches)) + (2 * Gap), top + HeightOf(_sketches) + Gap);
        Html file = $"""
            <svg xmlns="http://www.w3.org/2000/svg" {Frame(wide, tall, LargestScale)} role="img">
            <title>{Html.Verbatim(title)}</title>
            <desc>{InWords}</desc>
            <rect width="100%" height="100%" fill="{svg.Paper}"/>
            {RingSvg.Text(lines.Select(line => (line, Heading)), new(wide / 2, Gap), svg.Ink)}
            {Stack(svg, _sketches, new(wide / 2, top))}</svg>

            """;
        return file.ToString();
    }

    /// <summary>The shapes for a larger SVG file, from the middle of their upper edge down.</summary>
    public (Html Shapes, double Height) Within(CanvasPoint top) =>
        (
            $"<g font-family=\"{TextStyle.Faces}\" text-anchor=\"middle\">{Stack(new(ring, isOnPage: false), _sketches, top)}</g>",
            HeightOf(_sketches)
        );

    private Html OnPage(List<Sketch> sketches, string screen)
    {
        var (wide, tall) = (WidthOf(sketches) + (2 * Margin), HeightOf(sketches) + (2 * Margin));
        var frame = Frame(wide, tall, Math.Clamp(TallestEnlarged / tall, 1, LargestScale));
        var role = ring.Arrows.Any(arrow => arrow.Choice is not null) ? "group" : "img";
        var shapes = Stack(new(ring, isOnPage: true), sketches, new(wide / 2, Margin));
        return $"<svg class=\"{screen}\" {frame} role=\"{role}\" aria-label=\"{InWords}\">\n{shapes}</svg>";
    }

    private static Html Frame(double wide, double tall, double scale) =>
        $"viewBox=\"0 0 {wide} {tall}\" width=\"{wide * scale}\" height=\"{tall * scale}\" font-family=\"{TextStyle.Faces}\" text-anchor=\"middle\"";

    private static Html Stack(RingSvg svg, List<Sketch> sketches, CanvasPoint top)
    {
        var (drawn, y) = (new List<Html>(), top.Y);
        foreach (var sketch in sketches)
        {
            drawn.Add(svg.Draw(sketch, new(top.X - sketch.Frame.Middle.X, y - sketch.Frame.Top)));
            y += sketch.Frame.Height + Gap;
        }
        return Html.Each(drawn, shapes => shapes);
    }

    private static double WidthOf(List<Sketch> sketches) => sketches.Max(sketch => sketch.Frame.Width);

    private static double HeightOf(List<Sketch> sketches) => sketches.Sum(sketch => sketch.Frame.Height + Gap) - Gap;
}
