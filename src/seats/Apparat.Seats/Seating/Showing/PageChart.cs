namespace Apparat.Seats;

/// <summary>Charts inside a page. They stretch to any width, while their labels keep the size of the text.</summary>
internal sealed class PageChart(AppointerColours colours)
{
    // The smallest plots, in pixels, that seats.css gives to each set of names.
    private const int Narrow = 260;
    private const int Wide = 580;
    private const int Height = 165;
    private const int MostInKey = 8;

    private static readonly TextStyle Label = new(11);

    public Html Key(TermChart chart, BodySeats body)
    {
        var appointers = body
            .Appointers.Take(MostInKey)
            .Select(one => (colours.Class(one.AppointedBy), colours.PartyOf(one.AppointedBy) ?? one.AppointedBy));
        var possible = chart.Lanes.SelectMany(lane => lane.Bars).Where(bar => bar.IsPossible).Take(1);
        return PictureElements.Key(
            appointers
                .Distinct()
                .Concat(possible.Select(bar => ($"{colours.Class(bar.By)} ahead", $"{bar.By} can fill")))
                .Concat(chart.HasHoldovers ? [("held-over", "still sits after the end of the term")] : [])
        );
    }

    public Html Draw(TermChart chart) =>
        Html.In(
            "div.plot terms",
            $"<svg role=\"img\" height=\"{chart.Height}\" aria-label=\"A bar for each term. {string.Join(". ", chart.Marks.Select(mark => mark.Text))}.\">",
            Html.Each(chart.Lanes.Index(), lane => Html.Each(lane.Item.Bars, bar => Bar(chart, bar, lane.Index))),
            Html.Each(chart.Marks.Index(), mark => Mark(chart, mark.Item, (mark.Index + 1) * TermChart.MarkHeight)),
            Years(chart.Axis),
            Html.In("g.names narrow", Labels(chart, Narrow)),
            Html.In("g.names wide", Labels(chart, Wide)),
            $"</svg>"
        );

    public Html Draw(LeaderChart chart, string says) =>
        Html.In(
            "div.plot lines",
            $"<svg role=\"img\" aria-label=\"{says}\"><svg viewBox=\"0 0 100 100\" preserveAspectRatio=\"none\">",
            Html.Each(chart.Lines, line =>
                $"<path class=\"{colours.Class(line.Name)}\" d=\"M{string.Join(' ', chart.Corners(line))}\"><title>{line.Name}</title></path>"
            ),
            $"<path class=\"needed\" d=\"M0 {LeaderChart.Half}H100\"/></svg>",
            Html.Each(LeaderChart.Shares, share => $"<text class=\"count\" x=\"-5\" y=\"{LeaderChart.Y(share)}%\">{share}%</text>"),
            Years(chart.Axis),
            Html.In("g.names narrow", Names(chart, Narrow)),
            Html.In("g.names wide", Names(chart, Wide)),
            $"</svg>"
        );

    private static Html Years(TimeAxis axis) =>
        Html.Each(axis.Years(), year => $"<text x=\"{year.X}%\" y=\"100%\" dy=\"1.3em\">{year.Year}</text>");

    private static Html Names(LeaderChart chart, int width) =>
        Html.Each(chart.Names(width, Height, Label), name => $"<text x=\"{name.At.X}%\" y=\"{name.At.Y}%\">{name.Text}</text>");

    private static bool IsOnTheRight(TermChart chart, TermMark mark) => chart.Axis.X(mark.On) > 50;

    // Words stand at an edge, where a narrow screen has room for them. A line leads from a mark's words to its day.
    private static Html Mark(TermChart chart, TermMark mark, int y) =>
        Html.In(
            mark.IsOfAMajority ? "g.mark tipping" : "g.mark",
            $"<line x1=\"{(IsOnTheRight(chart, mark) ? 100 : 0)}%\" x2=\"{chart.Axis.X(mark.On)}%\" y1=\"{y}\" y2=\"{y}\"/>",
            $"<line x1=\"{chart.Axis.X(mark.On)}%\" x2=\"{chart.Axis.X(mark.On)}%\" y1=\"{y}\" y2=\"100%\"/>"
        );

    private static Html Labels(TermChart chart, int width)
    {
        var marks = chart.Marks.Select((mark, at) => AtEdge(mark.Text, IsOnTheRight(chart, mark), (at + 1) * TermChart.MarkHeight));
        var names = chart.Lanes.Index().Where(lane => chart.HasNames && lane.Item.Label.Length > 0);
        return Html.Each(marks.Concat(names.Select(lane => AtEdge(lane.Item.Label, chart.HasPast, chart.BarTop(lane.Index)))), text =>
            text
        );

        Html AtEdge(string text, bool isRight, double above) =>
            $"<text class=\"{(isRight ? "right" : "left")}\" x=\"{(isRight ? 100 : 0)}%\" y=\"{above - 8}\">{Label.Cut(text, width)}</text>";
    }

    private Html Bar(TermChart chart, TermBar bar, int lane)
    {
        var (from, to, (y, thickness)) = (chart.Axis.X(bar.From), chart.Axis.X(bar.To), chart.Extent(lane, bar));
        var says = bar.IsPossible
            ? $"{bar.By} can fill it"
            : $"{bar.Name}{(bar.By.Length > 0 ? $" ({bar.By})" : "")}{(bar.IsHoldover ? ", after the end of the term" : "")}";
        return $"<rect class=\"{colours.Class(bar.By)}{(bar.IsPossible ? " ahead" : "")}\" x=\"{from}%\" y=\"{y}\" width=\"{Math.Max(0, to - from)}%\" height=\"{thickness}\"><title>{says}</title></rect>";
    }
}
