namespace Apparat.Files;

/// <summary>Probabilities by row and column: the likelier, the darker the cell.</summary>
internal static class MatrixDrawing
{
    public static void Draw(Matrix chart, SvgCanvas picture)
    {
        var name = new TextStyle(picture.IsNarrow ? 11 : 13, Bold: true, Anchor.End);
        var heading = name with { Anchor = Anchor.Middle };
        var left = Math.Min(picture.Width * 0.34, 14 + name.Widest(chart.Rows.Select(r => r.Label)));
        var (wide, tall) = ((picture.Width - left) / chart.Columns.Length, picture.IsNarrow ? 44.0 : 36);
        var darkest = chart.Rows.SelectMany(r => r.Values).Where(v => v.IsDefined).Select(v => v.Value).Append(0.25).Max();
        var headings = chart.Columns.Select(c => heading.Wrap(c, wide - 8)).ToList();
        var y = 8.0 + (headings.Select(h => h.Count).DefaultIfEmpty().Max() * heading.LineHeight);
        foreach (var (column, lines) in headings.Index())
            picture.Text(left + (wide * (column + 0.5)), y - 4 - (lines.Count * heading.LineHeight / 2.0), lines, heading);
        foreach (var (label, values, strong) in chart.Rows)
        {
            picture.Text(left - 10, y + (tall / 2), name.Wrap(label, left - 12), name with { Bold = strong });
            foreach (var (column, value) in values.Index())
            {
                var (x, shade) = (left + (wide * column), value.IsDefined ? Math.Clamp(value.Value / darkest, 0, 1) : 0);
                picture.Rectangle(x + 2, y + 2, wide - 4, tall - 4, new(Fill: Colours.Blue, Opacity: 0.05 + (0.95 * shade)), corner: 3);
                picture.Rectangle(
                    x + 2,
                    y + 2,
                    wide - 4,
                    tall - 4,
                    strong ? new(Colours.Ink, 1.5) : new(Colours.Ink, 0.5, Opacity: 0.4),
                    corner: 3
                );
                var number = heading with { Bold = false, Colour = shade > 0.87 ? Colours.White : Colours.Ink };
                var text = Figures.Hundredths(value);
                // Where room is short, the number stands above its interval.
                List<string> lines = picture.IsNarrow || number.WidthOf(text) > wide - 8 ? [.. text.Split(' ', 2)] : [text];
                picture.Text(x + (wide / 2), y + (tall / 2), lines, number);
            }
            y += tall;
        }
        picture.Height = y + 4;
    }
}
