namespace Apparat.Linting;

/// <summary>The shapes of a sketch as SVG.</summary>
/// <param name="ring">What the sketch shows.</param>
/// <param name="isOnPage">Whether it takes the colours of a page, light or dark. A file has its own, and no buttons.</param>
internal sealed class RingSvg(Ring ring, bool isOnPage)
{
    private const string Serif = "Iowan Old Style, Palatino Linotype, Palatino, Liberation Serif, Times New Roman, serif";
    private const int PersonColours = 6;

    public string Paper => Colour("paper", "#fffefb");

    public string Ink => Colour("ink", "#22201c");

    private string Strong => ring.IsWarning ? Colour("bad", "#a5340f") : Colour("accent", "#17607d");

    /// <summary>Centred lines, from some point down.</summary>
    public static Html Text(IEnumerable<(string Text, TextStyle Style)> lines, CanvasPoint top, string colour)
    {
        var (written, y) = (new List<Html>(), top.Y);
        foreach (var (text, style) in lines)
        {
            var bold = Html.If(style.Bold, $" font-weight=\"700\"");
            var italic = Html.If(style == Lettering.Deed, $" font-family=\"{Serif}\" font-style=\"italic\"");
            written.Add($"<text x=\"{top.X}\" y=\"{y + style.Size - 1}\" font-size=\"{style.Size}\"{bold}{italic}>{text}</text>\n");
            y += style.LineHeight;
        }
        return $"<g fill=\"{colour}\">{Html.Each(written, line => line)}</g>";
    }

    public Html Draw(Sketch sketch, CanvasPoint shift) =>
        $"<g transform=\"translate({shift.X} {shift.Y})\">\n{Html.Each(sketch.Arrows, Arrow)}{Html.Each(sketch.Boxes, Box)}</g>\n";

    private Html Arrow(PlacedArrow placed)
    {
        var (arrow, track, words, label) = placed;
        var colour = arrow.IsOnMainLine ? Strong : Colour("soft", "#5f594f");
        var (line, head) = (Points(UnderBoxes(track.Points)), Points(Head(track)));
        var deed = arrow.Note.Length == 0 ? words.Lines : words.Lines.FindAll(one => one.Style == words.Lines[0].Style);
        Html shapes = $"""
            <polyline points="{line}" fill="none" stroke="{colour}" stroke-width="2"{Dashes(arrow.IsDashed)}/>
            <polygon points="{head}" fill="{colour}"/>
            {Text(deed, new(label.Middle.X, label.Top), colour)}
            """;
        var below = new CanvasPoint(label.Middle.X, label.Top + deed.Sum(one => one.Style.LineHeight));
        Html? note =
            arrow.Note.Length == 0 ? null : (Html)$"<g pointer-events=\"none\">{Text(words.Lines[deed.Count..], below, colour)}</g>";
        if (!isOnPage || arrow.Choice is not { } choice)
            return $"{shapes}{note}";

        // The note is no part of the name of the button, so it lies on top and lets a click through.
        return $"""
            <g role="button" tabindex="0" data-arrow="{choice}" aria-label="{ring.Say(arrow)}">
            <polyline points="{line}" fill="none" stroke="transparent" stroke-width="24"/>
            <rect {Place(label.Joined(Area.Around(Head(track))).Grown(4))} rx="8" fill="transparent"/>
            {shapes}</g>{note}
            """;
    }

    private Html Box(PlacedBox placed)
    {
        var (box, area, lines) = (ring.Boxes[placed.Number], placed.Area, placed.Words.Lines);
        var (fill, edge, ink) = box.IsFilled ? (Strong, Strong, Paper) : (Colour("tint", "#efebe1"), Colour("control", "#8f887a"), Ink);
        var height = lines.Sum(line => line.Style.LineHeight) + Lettering.RoomBelow(box);
        return $"""
            <rect {Place(area)} rx="9" fill="{fill}" stroke="{edge}"{Dashes(box.IsDashed)}/>
            {Text(lines, new(area.Middle.X, area.Middle.Y - (height / 2.0)), ink)}{Bar(box.Supporters, area.Grown(-7))}{Dots(box, area)}
            """;
    }

    // A page empties the dots whose year has not come yet.
    private Html? Dots(RingBox box, Area area)
    {
        if (box.Seats is not { } dots)
            return null;
        var (edge, fill) = box.IsFilled ? (Paper, Paper) : (Colour("soft", "#5f594f"), Strong);
        var first = new CanvasPoint(
            area.Middle.X - ((dots.InRow - 1) * RingDots.Pitch / 2.0),
            area.Bottom - (dots.Rows * RingDots.Pitch) + 1
        );
        var dashes = Html.If(dots.IsAssumed, $" stroke-dasharray=\"2 1.5\"");
        return $"<g stroke=\"{edge}\"{dashes}>{Html.Each(Enumerable.Range(0, dots.Count), Dot)}</g>";

        Html Dot(int dot)
        {
            var (x, y) = (first.X + (dot % dots.InRow * RingDots.Pitch), first.Y + (dot / dots.InRow * RingDots.Pitch));
            return dots.YearOf(dot) is { } year
                ? $"<circle cx=\"{x}\" cy=\"{y}\" r=\"4.5\" fill=\"{fill}\" data-year=\"{year}\"/>"
                : (Html)$"<circle cx=\"{x}\" cy=\"{y}\" r=\"4.5\" fill=\"none\"/>";
        }
    }

    private Html Bar(ImmutableArray<int> supporters, Area inside)
    {
        return Html.Each(Enumerable.Range(0, supporters.Length).Where(person => supporters[person] > 0), Part);

        Html Part(int person)
        {
            var colour = Colour(person < supporters.Length - 1 ? $"person-{person % PersonColours}" : "nobody", "#aaa498");
            return $"<rect {Place(new(Start(person), inside.Bottom - 7, Start(person + 1), inside.Bottom))} fill=\"{colour}\"/>";
        }
        double Start(int person) => inside.Left + (inside.Width * supporters.Take(person).Sum() / supporters.Sum());
    }

    // A line reaches a little under its boxes, whose corners are round.
    private static CanvasPoint[] UnderBoxes(CanvasPoint[] line) => [line[0].Toward(line[1], -9), .. line, line[^1].Toward(line[^2], -9)];

    private static CanvasPoint[] Head(Track track) =>
        [.. Enumerable.Range(0, 3).Select(corner => track.Middle.Moved(track.Heading + (corner * Math.Tau / 3), corner == 0 ? 9 : 7.5))];

    private static Html Points(CanvasPoint[] points) => Html.Trusted(string.Join(' ', points));

    private static Html Place(Area area) => $"x=\"{area.Left}\" y=\"{area.Top}\" width=\"{area.Width}\" height=\"{area.Height}\"";

    private static Html? Dashes(bool isDashed) => Html.If(isDashed, $" stroke-dasharray=\"5 4\"");

    private string Colour(string name, string onPaper) => isOnPage ? $"var(--{name}, {onPaper})" : onPaper;
}
