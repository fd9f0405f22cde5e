using Apparat.Reporting.Answers;
using Apparat.Reporting.Renderers;

namespace Apparat.Recounting.Seating;

/// <summary>A chart inside a page. Its lines stretch to any width, while its labels keep the size of the text.</summary>
internal sealed class PageChart(AppointerChart chart, AppointerColours colours)
{
    // The smallest plots, in pixels, that seats.css gives to each set of names.
    private const int Narrow = 260;
    private const int Wide = 580;
    private const int Height = 165;

    public Html Key =>
        PictureElements.Key(
            chart
                .Lines.Select(line =>
                    (Kind: Class(line), Means: line.IsAhead ? line.Name + line.CanHave : colours.PartyOf(line.Name) ?? "")
                )
                .Where(key => key.Means.Length > 0)
                .Distinct()
                .Append(("needed", chart.Needed.Name))
        );

    public Html Draw(string says) =>
        Html.In(
            "div.plot",
            $"<svg role=\"img\" aria-label=\"{says}\"><svg viewBox=\"0 0 100 100\" preserveAspectRatio=\"none\">",
            Html.Each(Enumerable.Reverse(chart.Lines), Line),
            $"<path class=\"needed\" d=\"M{string.Join(' ', chart.Corners(chart.Needed))}\"/></svg>",
            Html.Each(chart.Counts, n => $"<text class=\"count\" x=\"-5\" y=\"{chart.Y(n)}%\">{n}{chart.Unit}</text>"),
            Html.Each(chart.Years(), year => $"<text x=\"{chart.X(new(year, 1, 1))}%\" y=\"100%\" dy=\"1.3em\">{year}</text>"),
            Html.In("g.names narrow", Names(Narrow)),
            Html.In("g.names wide", Names(Wide)),
            $"</svg>"
        );

    private string Class(SteppedLine line) => colours.Class(line.Name) + (line.IsAhead ? " ahead" : "");

    private Html Line(SteppedLine line) =>
        Html.In(
            $"g.{Class(line)}{(chart.StandsOut(line) ? "" : " faint")}",
            $"<title>{line.Name}</title>",
            $"<path class=\"area\" d=\"M{string.Join(' ', chart.Area(line))}Z\"/>",
            $"<path d=\"M{string.Join(' ', chart.Corners(line))}\"/>"
        );

    private Html Names(int width) =>
        Html.Each(chart.Names(width, Height, new(11)), name => $"<text x=\"{name.At.X}%\" y=\"{name.At.Y}%\">{name.Text}</text>");
}
