namespace Apparat.Studies;

/// <summary>Whose people sit in each body, month by month.</summary>
internal static class SupportersByBodySection
{
    private const int SideBySide = 2;

    public static Section Of(ExplanationWording t, ImmutableArray<(string Body, ImmutableArray<TimeSeries> Patrons)> seats) =>
        new("seats", "Who has supporters where", [.. Blocks([.. seats.Select(s => (s.Body, Ordered(t, s.Patrons)))])]);

    private static IEnumerable<ReportBlock> Blocks(ImmutableArray<(string Body, ImmutableArray<TimeSeries> Patrons)> seats)
    {
        yield return new Paragraph(
            $"A supporter is a member who is loyal mainly to one contender. The bands show averages over {Figures.Count(seats[0].Patrons[0].Points[0].Value.Runs)} runs with the current rules. They show what happens in the model, not what is recorded. \u201CYear by year\u201D has the bodies that are shown with and without the powers."
        );
        foreach (var beside in seats.Chunk(SideBySide))
            yield return new PartsOverTime(
                [.. beside[0].Patrons.Select(s => s.Subject)],
                [.. beside.Select(b => new PartsPanel(b.Body, [.. b.Patrons.Select(s => s.Points)]))],
                "nobody's supporters"
            )
            {
                Title = $"{Writing.List(beside.Select(b => b.Body))}: supporters of each contender (% of members)",
                Alt = $"Bands month by month, one panel per body. {string.Join(" ", beside.Select(End))}",
                PanelsAre = "body",
            };
    }

    // The holder comes first, as in every chart, so that each person keeps one colour.
    private static ImmutableArray<TimeSeries> Ordered(ExplanationWording t, ImmutableArray<TimeSeries> patrons) =>
        [.. patrons.OrderBy(s => s.Subject == t.Answer.Holder ? 0 : 1)];

    private static string End((string Body, ImmutableArray<TimeSeries> Patrons) body)
    {
        var most = body.Patrons.MaxBy(s => s.Points[^1].Value.Value)!;
        return $"{body.Body}: at the end {most.Subject} has the most supporters, {Figures.Percent(most.Points[^1].Value)}.";
    }
}
