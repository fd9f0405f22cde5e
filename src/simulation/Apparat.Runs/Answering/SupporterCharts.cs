namespace Apparat.Runs;

/// <summary>A small chart for each body of a <see cref="SupporterTable"/>. Its styles are in supporters.css.</summary>
internal sealed class SupporterCharts(SupporterTable table)
{
    // A unit of height is one percent.
    private const double Width = 130;
    private const double Height = 100;
    private const int MostYearLabels = 4;

    private sealed record Point(double X, MiddleHalf Share);

    public Html Figure(string heading, string caption) =>
        Html.In(
            "figure.supporters",
            $"<h3>{heading}</h3>",
            Html.In("p.legend", Html.Each(table.Versions.Index(), Key)),
            Html.In("div", Html.Each(table.Bodies, Chart)),
            $"<figcaption>{caption}</figcaption>"
        );

    private static Html Key((int At, string Name) version) =>
        $"<span><svg viewBox=\"0 0 24 8\" aria-hidden=\"true\"><path class=\"median version-{version.At}\" d=\"M0 4H24\"/></svg>{version.Name}</span> ";

    private Html Chart(SupportersInBody body)
    {
        var lines = Array.FindAll(body.Lines, line => Points(line).Count > 0);
        var described = string.Join(", ", lines.Select(Label));
        return Html.In(
            "div",
            $"<b>{body.Label}</b><svg viewBox=\"-20 -15 153 130\" role=\"img\" aria-label=\"{body.Label} at the end: {described}\">",
            Axes(),
            Html.Each(lines, line => $"<path class=\"band {Class(line)}\" d=\"M{Band(Points(line))}Z\"/>"),
            Html.Each(Enumerable.Reverse(lines), line =>
                $"<path class=\"median {Class(line)}\" d=\"M{Path(Points(line), share => share.Median)}\"/>"
            ),
            $"</svg>"
        );

        string Class(SupporterLine line) => Invariant($"version-{Array.IndexOf(body.Lines, line)}");
    }

    // A year's label stands at its middle.
    private Html Axes()
    {
        var (first, last) = (table.Days[0], table.Days[^1]);
        var step = ((last.Year - first.Year) / MostYearLabels) + 1;
        var years = Enumerable.Range(0, ((last.Year - first.Year) / step) + 1).Select(at => new DateOnly(first.Year + (at * step), 7, 1));
        return Html.In(
            "g.axes",
            Html.Each([0, 50, 100], percent =>
                $"<path d=\"M0 {Height - percent}H{Width}\"/><text x=\"-3\" y=\"{Height - percent + 3}\">{percent}</text>"
            ),
            Html.Each(years, year => $"<text class=\"year\" x=\"{Math.Clamp(X(year), 0, Width)}\" y=\"{Height + 12}\">{year.Year}</text>")
        );
    }

    private string Label(SupporterLine line) => Invariant($"{line.Version} {Points(line)[^1].Share.Median}%");

    private List<Point> Points(SupporterLine line) =>
        [.. line.Shares.Select((share, day) => share is null ? null : new Point(X(table.Days[day]), share)).OfType<Point>()];

    private double X(DateOnly day) =>
        Width * (day.DayNumber - table.Days[0].DayNumber) / Math.Max(1, table.Days[^1].DayNumber - table.Days[0].DayNumber);

    private static string Band(List<Point> points) =>
        $"{Path(points, share => share.High)} {Path(Enumerable.Reverse(points), share => share.Low)}";

    private static string Path(IEnumerable<Point> points, Func<MiddleHalf, int> percent) =>
        string.Join(' ', points.Select(point => Invariant($"{point.X:0.#},{Height - percent(point.Share)}")));
}
