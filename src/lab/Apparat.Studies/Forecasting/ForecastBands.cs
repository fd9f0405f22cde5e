using System.Globalization;

namespace Apparat.Studies;

/// <summary>A fan chart of one share or number, in order of day: the model's bands, and a dot for each observed value.</summary>
internal sealed record ForecastBands(ImmutableArray<Prediction> Points) : Chart
{
    public override Table Data => ForecastReport.Rows(Title, Points, withMeasure: false);

    internal override void Draw(SvgCanvas picture)
    {
        var values = Points.SelectMany(p => new[] { p.Band.Low, p.Band.High, p.Target.Observed ?? 0, 0 }).ToList();
        var isShare = Points[0].Target.Kind == TargetKind.Share;
        var step = isShare ? 0.2 : Math.Max(1, Math.Ceiling((values.Max() - values.Min()) / 5));
        var (lowest, highest) = (Math.Floor(values.Min() / step), Math.Max(1, Math.Ceiling(values.Max() / step)));
        var top =
            22
            + picture
                .Legend(
                    8,
                    [
                        ("model: median, 50% and 90% of runs", Colours.Blue),
                        ($"observed from {Points[0].Target.Day.Year}", Colours.Vermilion),
                    ]
                )[^1]
                .Y;
        var bottom = top + 200;
        var x = new TimeScale(Points[0].Target.Day, Points[^1].Target.Day, 50, picture.Width - 20);

        x.Draw(picture, bottom);
        for (var tick = lowest; tick <= highest; tick++)
        {
            picture.Line(x.From, Y(tick * step), x.To, Y(tick * step), new(Colours.Ink, Opacity: 0.14));
            picture.Text(
                x.From - 10,
                Y(tick * step),
                (tick * step).ToString(isShare ? "0%" : "0", CultureInfo.InvariantCulture),
                new(Anchor: Anchor.End)
            );
        }
        foreach (var tail in (double[])[0.05, 0.25])
            picture.Polygon(Along(tail).Concat(Along(1 - tail).Reverse()), new(Fill: Colours.Blue, Opacity: 0.2));
        picture.Line(Along(0.5), new(Colours.Blue, 2.5));
        foreach (var target in Points.Select(p => p.Target).Where(t => t.Observed is not null))
            picture.Circle(x[target.Day], Y(target.Observed!.Value), 5, new(Colours.Paper, Fill: Colours.Vermilion));
        picture.Height = bottom + 34;

        double Y(double value) => bottom - ((bottom - top) * ((value / step) - lowest) / (highest - lowest));

        IEnumerable<CanvasPoint> Along(double quantile) => Points.Select(p => new CanvasPoint(x[p.Target.Day], Y(p.Quantile(quantile))));
    }
}
