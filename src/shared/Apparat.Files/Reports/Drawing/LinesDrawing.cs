namespace Apparat.Files;

/// <summary>Values through time with their bands, and dated events as thin lines across. On a phone, events are numbered and named below.</summary>
internal static class LinesDrawing
{
    private static readonly TextStyle Name = new(13, Bold: true);
    private static readonly TextStyle Event = new(11, Halo: Colours.Paper);

    public static void Draw(LinesOverTime chart, SvgCanvas picture)
    {
        var narrow = picture.IsNarrow;
        var right = picture.Width - (narrow ? 8 : 18 + Name.Widest(chart.Lines.Select(l => l.Name)));
        var x = new TimeScale(chart.Lines[0].Points[0].Day, chart.Lines[0].Points[^1].Day, 34, right);
        var heading = 22 + (narrow ? chart.Lines.Length * 18 : 0);
        var events = NameEvents(chart, picture, x, heading);
        var top = events.Select(e => e.Y + 4).DefaultIfEmpty(heading).Max();
        var y = new PercentScale(
            0,
            PercentScale.TopFor(chart.Lines.SelectMany(l => l.Points).Select(p => p.Value.High)),
            top + (narrow ? 220 : 280),
            top
        );

        picture.Text(0, 8, chart.Unit, new());
        x.Draw(picture, y.From);
        foreach (var (text, at) in y.Ticks(5))
        {
            picture.Line(x.From, at, x.To, at, new(Colours.Ink, Opacity: 0.14));
            picture.Text(x.From - 8, at, text, new(Anchor: Anchor.End));
        }
        foreach (var start in events)
            picture.Line(start.X, start.Y, start.X, y.From, new(Colours.Ink, Opacity: 0.45, Dash: "2 3"));
        foreach (var (i, line) in chart.Lines.Index())
        {
            var paint = new Paint(Colours.OfSeries(i), 2.5, Dash: line.Dashed ? "6 4" : null);
            picture.Polygon(
                Points(line, v => v.High).Concat(Points(line, v => v.Low).Reverse()),
                new(Fill: Colours.OfSeries(i), Opacity: 0.22)
            );
            picture.Line(Points(line, v => v.Value), paint);
            if (!narrow)
                continue;
            picture.Line(0, 27 + (i * 18), 24, 27 + (i * 18), paint);
            picture.Text(30, 27 + (i * 18), line.Name, new());
        }
        picture.Height = y.From + 34;

        if (narrow)
        {
            foreach (var (i, mark) in chart.Marks.Index())
                picture.Footnote($"{i + 1} {mark.Text}", Event);
            return;
        }
        // Names stand next to the ends of their lines, pushed apart where lines end together.
        var last = 0.0;
        foreach (var (i, end) in chart.Lines.Select(l => Points(l, v => v.Value).LastOrDefault().Y).Index().OrderBy(l => l.Item))
        {
            last = Math.Max(last + 16, end);
            picture.Text(right + 8, last, chart.Lines[i].Name, Name with { Colour = Colours.OfSeries(i) });
        }
        picture.Height = Math.Max(picture.Height, last + 10);

        IEnumerable<CanvasPoint> Points(Line line, Func<Estimate, double> of) =>
            line.Points.Where(p => !double.IsNaN(of(p.Value))).Select(p => new CanvasPoint(x[p.Day], y[of(p.Value)]));
    }

    // Each name goes into the first lane where it covers no other. Gives the places where the lines of the events start.
    private static List<CanvasPoint> NameEvents(LinesOverTime chart, SvgCanvas picture, TimeScale x, double top)
    {
        var (laneEnds, starts) = (new double[chart.Marks.Length], new List<CanvasPoint>());
        foreach (var (i, mark) in chart.Marks.Index())
        {
            var text = picture.IsNarrow ? $"{i + 1}" : mark.Text;
            var wide = Event.WidthOf(text) + 10;
            var left = Math.Max(0, Math.Min(x[mark.Day] - 3, picture.Width - wide));
            var lane = Array.FindIndex(laneEnds, end => end <= left);
            laneEnds[lane] = left + wide;
            picture.Text(left, top + 3 + (lane * 15), text, Event);
            starts.Add(new(x[mark.Day], top + 11 + (lane * 15)));
        }
        return starts;
    }
}
