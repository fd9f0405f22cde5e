namespace Apparat.Runs;

/// <summary>Bars of won, undecided and lost runs, on a page and as a table.</summary>
internal static class OutcomeBars
{
    /// <summary>The charts of an author's answer. The caveat follows the first.</summary>
    public static PagePart PartOf(AuthoredSimulation simulation)
    {
        var caveat = Html.If(simulation.Caveat.Length > 0, Html.In("p", $"{simulation.Caveat}"));
        var hasBars = simulation.More.Prepend(simulation.Chart).Any(chart => !chart.Bars.IsEmpty);
        return new(
            "model",
            simulation.Text.Heading,
            simulation.Text.Says,
            $"{Figure(simulation.Chart)}{caveat}{Html.Each(simulation.More, chart => $"{Figure(chart)}")}"
        )
        {
            Source = hasBars ? "The short lines show how far chance could move each figure (95% intervals)." : "",
        };

        Html? Figure(OutcomeChart chart) =>
            Html.If(
                !chart.Bars.IsEmpty,
                Html.In(
                    "figure.outcomes",
                    Html.If(chart.Heading.Length > 0, Html.In("h3", $"{chart.Heading}")),
                    Html.If(chart.Says.Length > 0, Html.In("p", $"{chart.Says}")),
                    Html.If(chart.NeedsKey, Key(simulation.Key)),
                    Html.Each(chart.Bars, bar => Of(bar with { Label = Writing.Capital(bar.Label) }))
                )
            );
    }

    /// <summary>The same for the whole report.</summary>
    public static Section SectionOf(AuthoredSimulation simulation)
    {
        OutcomeChart?[] charts = [simulation.Table, simulation.Chart, .. simulation.More];
        var tables = charts
            .OfType<OutcomeChart>()
            .Where(chart => !chart.Bars.IsEmpty)
            .SelectMany(chart => new ReportBlock[] { new Paragraph(chart.Says), TableOf(chart, simulation.Key) });
        ReportBlock[] blocks = [new Paragraph(simulation.Text.Says), .. tables, new Paragraph(simulation.Caveat)];
        return new("bars", simulation.Text.Heading, [.. blocks.Where(block => block is not Paragraph { Text: "" })]);
    }

    public static Html Key(OutcomeKey key) => PictureElements.Key(("with", key.Won), ("seated", key.Seated), ("none", key.Lost));

    /// <param name="bar">Its filled part is drawn with its interval.</param>
    /// <param name="compared">The wins of another version, which an upright line marks.</param>
    public static Html Of(OutcomeBar bar, Estimate? compared = null)
    {
        if (bar.ShowsOnlyLosses)
            return Drawn(bar, "against", null, $"lost {CardResultsWording.Percent(bar.Filled.Share)}");
        var wins = bar.Wins.Share;
        var seated = bar.Seated is { } runs
            ? Html.Of($"<rect class=\"seated\" x=\"{100 * wins.Value}%\" width=\"{100 * runs.Share.Value}%\" height=\"100%\"/>")
            : null;
        var mark = compared is { Value: var share }
            ? Html.Of($"<line x1=\"{100 * share}%\" x2=\"{100 * share}%\" y1=\"0\" y2=\"100%\"/>")
            : null;
        var lost = bar.Losses is { } losses ? Html.Of($" <small>lost {CardResultsWording.Percent(losses.Share)}</small>") : null;
        return Drawn(bar, "with", $"{seated}{mark}", $"won {CardResultsWording.Percent(wins)}{lost}");
    }

    private static Html Drawn(OutcomeBar bar, string kind, Html? marks, Html figures)
    {
        var filled = bar.Filled.Share;
        return Html.In(
            "span.bar",
            $"<span>{bar.Label}</span> <svg role=\"img\" aria-label=\"95% interval: {Figures.HundredthsApart(filled).Interval}%\">",
            $"<rect class=\"none\" width=\"100%\" height=\"100%\"/><rect class=\"{kind}\" width=\"{100 * filled.Value}%\" height=\"100%\"/>",
            marks,
            $"<line x1=\"{100 * filled.Low}%\" x2=\"{100 * filled.High}%\" y1=\"50%\" y2=\"50%\"/>",
            $"</svg> <b>{figures}</b>"
        );
    }

    private static Table TableOf(OutcomeChart chart, OutcomeKey key) =>
        new(
            $"{(chart.Heading.Length > 0 ? chart.Heading : "How the runs ended")} (% of runs, with 95% interval)",
            [new("case"), new(key.Won, true), new(key.Seated, true), new(key.Lost, true)],
            [
                .. chart.Bars.Select(bar =>
                    bar is { Seated: { } seated, Losses: { } losses }
                        ? Cell.Row(bar.Label, bar.Wins.Share, seated.Share, losses.Share)
                        : Cell.Row(bar.Label, bar.Wins.Share, "", "")
                ),
            ]
        );
}
