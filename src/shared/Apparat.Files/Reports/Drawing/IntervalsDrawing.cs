namespace Apparat.Files;

/// <summary>Rows of a label, a dot with its interval on a common scale, and the number. On a phone the label stands above the dot.</summary>
internal static class IntervalsDrawing
{
    private sealed record Row(string Label, Estimate Value, bool Strong, string Colour);

    public static void Draw(IntervalDots chart, SvgCanvas picture) =>
        Rows(
            picture,
            [.. chart.Rows.Select(r => new Row(r.Label, r.Value, r.Strong, Colours.Blue))],
            0,
            PercentScale.TopFor(chart.Rows.Select(r => r.Value.High)),
            top: 8
        );

    /// <summary>One bar of the families above the rows. Chance has no row: it would press all others together.</summary>
    public static void Draw(Attribution chart, SvgCanvas picture)
    {
        Bar(picture, [.. chart.Families.Where(f => f.Value.Value > 0)]);
        // Families too small for a name in the bar, and those that worked against the outcome, are named only here.
        var legend = picture.Legend(55, chart.Families.Select(f => ($"{f.Name} {Figures.Hundredths(f.Value)}", Colours.Of(f.Kind).Area)));
        var parts = chart.Parts.Where(p => p.Kind != PartKind.Luck).ToList();
        Rows(
            picture,
            [.. parts.Select(p => new Row(p.Name, p.Value, Strong: false, Colours.Of(p.Kind).Mark))],
            parts.Select(p => (100 * p.Value.Low) - 1).Where(double.IsFinite).Append(-2).Min(),
            parts.Select(p => (100 * p.Value.High) + 1).Where(double.IsFinite).Append(10).Max(),
            legend.LastOrDefault().Y + 29
        );
    }

    private static void Bar(SvgCanvas picture, List<Part> families)
    {
        var x = 0.0;
        foreach (var family in families)
        {
            var wide = picture.Width * family.Value.Value / families.Sum(f => f.Value.Value);
            var name = new TextStyle(picture.IsNarrow ? 11 : 13, Bold: true, Colour: Colours.Of(family.Kind).Text);
            var (number, text) = (name with { Size = name.Size - 1, Bold = false }, Figures.Hundredths(family.Value));
            picture.Rectangle(x, 4, wide, 40, new(Colours.Paper, 2, Colours.Of(family.Kind).Area));
            if (name.WidthOf(family.Name) + 14 < wide)
            {
                var fits = number.WidthOf(text) + 14 < wide;
                picture.Text(x + 8, fits ? 18 : 25, family.Name, name);
                if (fits)
                    picture.Text(x + 8, 33, text, number);
            }
            x += wide;
        }
    }

    private static void Rows(SvgCanvas picture, List<Row> rows, double low, double high, double top)
    {
        var (width, narrow) = (picture.Width, picture.IsNarrow);
        var number = narrow ? new TextStyle(Anchor: Anchor.End, Halo: Colours.Paper) : new TextStyle();
        var label = narrow ? new TextStyle(Halo: Colours.Paper) : new TextStyle(13, Anchor: Anchor.End);
        var numbers = 12 + number.Widest(rows.Select(r => Figures.Hundredths(r.Value)));
        var left = narrow ? 4 : Math.Min(width * 0.42, 14 + (label with { Bold = true }).Widest(rows.Select(r => r.Label)));
        var scale = new PercentScale(low, high, left, width - (narrow ? 14 : numbers));
        var bottom = top;
        foreach (var row in rows)
        {
            var type = label with { Bold = row.Strong };
            var lines = type.Wrap(row.Label, narrow ? width - numbers : left - 12);
            var text = lines.Count * type.LineHeight;
            var tall = narrow ? text + 24 : Math.Max(28, text + 8);
            var y = bottom + (narrow ? text + 11 : tall / 2.0);
            picture.Text(narrow ? 0 : left - 10, narrow ? bottom + (text / 2.0) : y, lines, type);
            picture.Text(narrow ? width : scale.To + 12, narrow ? bottom + 8 : y, Figures.Hundredths(row.Value), number);
            if (!double.IsNaN(row.Value.Low) && !double.IsNaN(row.Value.High))
                picture.Line(scale[row.Value.Low], y, scale[row.Value.High], y, new(row.Colour, 4, Opacity: 0.55));
            if (!double.IsNaN(row.Value.Value))
                picture.Circle(scale[row.Value.Value], y, 6, new(Fill: row.Colour));
            bottom += tall;
        }
        foreach (var (text, x) in scale.Ticks(narrow ? 4 : 6))
        {
            picture.Line(x, top, x, bottom, new(Colours.Ink, Opacity: text == "0" ? 0.6 : 0.14));
            picture.Text(x, bottom + 14, text, new(Anchor: Anchor.Middle));
        }
        picture.Height = bottom + 30;
    }
}
