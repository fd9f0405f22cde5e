using System.Globalization;
using System.Text;

namespace Apparat.Files;

/// <summary>A place in a picture, in pixels from its top left corner.</summary>
internal readonly record struct CanvasPoint(double X, double Y)
{
    /// <summary>The place some pixels on the way to another.</summary>
    public CanvasPoint Toward(CanvasPoint other, double pixels) =>
        DistanceTo(other) is > 0 and var length ? new(X + ((other.X - X) * pixels / length), Y + ((other.Y - Y) * pixels / length)) : this;

    /// <summary>The place some pixels away, at an angle that runs clockwise from the right.</summary>
    public CanvasPoint Moved(double angle, double pixels) => new(X + (pixels * Math.Cos(angle)), Y + (pixels * Math.Sin(angle)));

    public double DistanceTo(CanvasPoint other) => Math.Sqrt(((other.X - X) * (other.X - X)) + ((other.Y - Y) * (other.Y - Y)));

    public override string ToString() => $"{SvgCanvas.Number(X)} {SvgCanvas.Number(Y)}";
}

/// <summary>How a shape is painted, in the terms of SVG.</summary>
internal sealed record Paint(string? Stroke = null, double Width = 1, string Fill = "none", double Opacity = 1, string? Dash = null);

/// <summary>Shapes and text as SVG elements. Text lies over all shapes.</summary>
internal sealed class SvgCanvas(int width)
{
    private readonly StringBuilder _shapes = new();
    private readonly StringBuilder _texts = new();

    public int Width => width;

    /// <summary>Set by the drawing, since it follows from the content.</summary>
    public double Height { get; set; }

    /// <summary>True on a phone.</summary>
    public bool IsNarrow => width < 500;

    public static string Number(double value) => (Math.Round(value, 2) + 0).ToString(CultureInfo.InvariantCulture);

    public void Path(string steps, Paint paint) => Shape($"path d=\"{steps}\"", paint);

    public void Line(double x1, double y1, double x2, double y2, Paint paint) => Line([new(x1, y1), new(x2, y2)], paint);

    public void Line(IEnumerable<CanvasPoint> points, Paint paint) => Shape($"polyline points=\"{string.Join(' ', points)}\"", paint);

    public void Polygon(IEnumerable<CanvasPoint> points, Paint paint) => Shape($"polygon points=\"{string.Join(' ', points)}\"", paint);

    public void Circle(double x, double y, int radius, Paint paint) =>
        Shape($"circle cx=\"{Number(x)}\" cy=\"{Number(y)}\" r=\"{radius}\"", paint);

    public void Rectangle(double x, double y, double wide, double tall, Paint paint, int corner = 0) =>
        Shape(
            $"rect x=\"{Number(x)}\" y=\"{Number(y)}\" width=\"{Number(Math.Max(0, wide))}\" height=\"{Number(tall)}\" rx=\"{corner}\"",
            paint
        );

    /// <summary>Straight pieces with round corners, and a head at the end.</summary>
    public void Arrow(CanvasPoint[] corners, Paint paint)
    {
        var bends = corners[1..^1].Select((at, i) => $"L{Near(at, corners[i])}Q{at} {Near(at, corners[i + 2])}");
        Path($"M{corners[0]}{string.Concat(bends)}L{corners[^1]}", paint);
        Arrowhead(corners[^2], corners[^1], paint);

        static CanvasPoint Near(CanvasPoint corner, CanvasPoint other) => corner.Toward(other, Math.Min(10, corner.DistanceTo(other) / 2));
    }

    public void Arrowhead(CanvasPoint from, CanvasPoint tip, Paint paint)
    {
        var back = tip.Toward(from, paint.Width > 2 ? 11 : 8);
        var (dx, dy) = ((tip.X - back.X) / 2, (tip.Y - back.Y) / 2);
        Polygon([tip, new(back.X - dy, back.Y + dx), new(back.X + dy, back.Y - dx)], new(Fill: paint.Stroke!, Opacity: paint.Opacity));
    }

    /// <summary>One line of text, with its middle at the height <paramref name="y"/>.</summary>
    public void Text(double x, double y, string text, TextStyle type)
    {
        _texts.Append(
            CultureInfo.InvariantCulture,
            $"<text x=\"{Number(x)}\" y=\"{Number(y)}\" dominant-baseline=\"central\" font-size=\"{type.Size}\" fill=\"{type.Colour}\""
        );
        if (type.Anchor != Anchor.Start)
            _texts.Append(type.Anchor == Anchor.End ? " text-anchor=\"end\"" : " text-anchor=\"middle\"");
        if (type.Bold)
            _texts.Append(" font-weight=\"700\"");
        if (type.Halo is not null)
            _texts.Append($" stroke=\"{type.Halo}\" stroke-width=\"4\" paint-order=\"stroke\"");
        _texts.Append($">{HtmlFragments.Escape(HtmlFragments.Typeset(text))}</text>\n");
    }

    /// <summary>Several lines, with their middle at the height <paramref name="y"/>.</summary>
    public void Text(double x, double y, List<string> lines, TextStyle type)
    {
        foreach (var (i, line) in lines.Index())
            Text(x, y + ((i - ((lines.Count - 1) / 2.0)) * type.LineHeight), line, type);
    }

    /// <summary>Lines added under everything else, which make the picture taller.</summary>
    public void Footnote(string text, TextStyle type)
    {
        var lines = type.Wrap(text, width - 6);
        Text(0, Height + (lines.Count * type.LineHeight / 2.0), lines, type);
        Height += (lines.Count * type.LineHeight) + 2;
    }

    /// <summary>Coloured squares with their names, in as many rows as it takes. Gives the top left corner of each square.</summary>
    public List<CanvasPoint> Legend(double top, IEnumerable<(string Name, string Colour)> entries)
    {
        var (type, at, corners) = (new TextStyle(), new CanvasPoint(0, top), new List<CanvasPoint>());
        foreach (var (name, colour) in entries)
        {
            var wide = 31 + type.WidthOf(name);
            if (at.X > 0 && at.X + wide > width)
                at = new(0, at.Y + 18);
            Rectangle(at.X, at.Y, 11, 11, new(Colours.Ink, 0.5, colour), corner: 2);
            Text(at.X + 17, at.Y + 6, name, type);
            corners.Add(at);
            at = at with { X = at.X + wide };
        }
        return corners;
    }

    public override string ToString() => $"<g font-family=\"{TextStyle.Faces}\" stroke-linejoin=\"round\">\n{_shapes}{_texts}</g>";

    private void Shape(string element, Paint paint)
    {
        _shapes.Append($"<{element} fill=\"{paint.Fill}\"");
        if (paint.Stroke is not null)
            _shapes.Append($" stroke=\"{paint.Stroke}\" stroke-width=\"{Number(paint.Width)}\"");
        if (paint.Dash is not null)
            _shapes.Append($" stroke-dasharray=\"{paint.Dash}\"");
        if (paint.Opacity < 1)
            _shapes.Append($" opacity=\"{Number(paint.Opacity)}\"");
        _shapes.Append("/>\n");
    }
}
