namespace Apparat.Files;

/// <summary>Whose supporters hold what part of a body through time: stacked bands, in panels side by side or, on a phone, one under the other.</summary>
internal sealed class StackedSharesDrawing(PartsOverTime chart, SvgCanvas picture)
{
    private const int Left = 34;
    private const int Gap = 22;

    /// <summary>Where a band lies on one day.</summary>
    private readonly record struct Slice(double X, double Top, double Bottom);

    private IEnumerable<string> Names => chart.Names.Append(chart.Rest);

    public void Draw()
    {
        var squares = picture.Legend(2, Names.Select((name, i) => (name, ColourOf(i))));
        foreach (var (i, at) in squares.Index())
            Hatch(i, [new(at.X, at.Y, at.Y + 11), new(at.X + 11, at.Y, at.Y + 11)]);
        var (across, tall) = picture.IsNarrow ? (1, 170) : (chart.Panels.Length, 230);
        var wide = (picture.Width - Left - 6.0 - (Gap * (across - 1))) / across;
        foreach (var (k, panel) in chart.Panels.Index())
        {
            var (row, column) = Math.DivRem(k, across);
            var (left, top) = (Left + (column * (wide + Gap)), squares[^1].Y + 50 + (row * (tall + 62)));
            var y = new PercentScale(0, 100, top + tall, top);
            picture.Text(left, top - 12, panel.Title, new(13, Bold: true));
            foreach (var (text, at) in column == 0 ? y.Ticks(2) : [])
                picture.Text(left - 8, at, text, new(Anchor: Anchor.End));
            Draw(panel, new TimeScale(panel.Series[0][0].Day, panel.Series[0][^1].Day, left, left + wide), y);
            picture.Height = top + tall + 30;
        }
    }

    private void Draw(PartsPanel panel, TimeScale x, PercentScale y)
    {
        var below = new double[panel.Series.Min(s => s.Length)];
        foreach (var (i, name) in Names.Index())
        {
            var band = new Slice[below.Length];
            for (var day = 0; day < band.Length; day++)
            {
                var part =
                    i == chart.Names.Length ? 1 - below[day]
                    : panel.Series[i][day].Value is { IsDefined: true } share ? share.Value
                    : 0;
                band[day] = new(x[panel.Series[0][day].Day], y[below[day] + part], y[below[day]]);
                below[day] += part;
            }
            picture.Polygon(
                band.Select(s => new CanvasPoint(s.X, s.Top)).Concat(band.Select(s => new CanvasPoint(s.X, s.Bottom)).Reverse()),
                new(Colours.Paper, Fill: ColourOf(i))
            );
            Hatch(i, band);
            Label(name, ColourOf(i), band, half: y[0.5]);
        }
        picture.Line(x.From, y[0.5], x.To, y[0.5], new(Colours.Black, Opacity: 0.8, Dash: "2 3"));
        x.Draw(picture, y.From);
    }

    private string ColourOf(int band) => band < chart.Names.Length ? Colours.OfSeries(band) : "#E4DFD2";

    // Strokes over the bands whose colours look alike in grey.
    private void Hatch(int number, Slice[] band)
    {
        if (number >= chart.Names.Length || number is not (2 or 4 or 5))
            return;
        var (pitch, strokes, day) = (number == 5 ? 9 : 5, new List<string>(), 0);
        for (var x = band[0].X + 3; x < band[^1].X; x += pitch)
        {
            while (band[day + 1].X < x)
                day++;
            var (before, after) = (band[day], band[day + 1]);
            var way = (x - before.X) / (after.X - before.X);
            var (top, bottom) = (before.Top + (way * (after.Top - before.Top)), before.Bottom + (way * (after.Bottom - before.Bottom)));
            strokes.Add($"M{new CanvasPoint(x, bottom)}V{SvgCanvas.Number(top)}");
        }
        picture.Path(string.Concat(strokes), new(Colours.Ink, Opacity: 0.5, Dash: number == 4 ? "2 2" : null));
    }

    // The name stands where the band has the most room for it, and off the dotted line of the half if it can.
    private void Label(string name, string colour, Slice[] band, double half)
    {
        var type = new TextStyle(12, Bold: true, Anchor.Middle, colour == Colours.Blue ? Colours.White : Colours.Black, colour);
        var reach = (type.WidthOf(name) / 2) + 9;
        var best = default(Slice);
        foreach (var x in band.Select(s => Math.Round(s.X)).Distinct().Where(x => x - reach >= band[0].X && x + reach <= band[^1].X))
        {
            var under = Array.FindAll(band, s => Math.Abs(s.X - x) <= reach);
            var room = new Slice(x, under.Max(s => s.Top), under.Min(s => s.Bottom));
            if (room.Bottom - room.Top > best.Bottom - best.Top + 0.01)
                best = room;
        }
        var (middle, tall) = ((best.Top + best.Bottom) / 2, best.Bottom - best.Top);
        if (tall > type.LineHeight)
            picture.Text(best.X, Math.Abs(middle - half) < 11 && tall > 46 ? half - 14 : middle, name, type);
    }
}
