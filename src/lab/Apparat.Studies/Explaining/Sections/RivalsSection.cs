namespace Apparat.Studies;

/// <summary>Rival by rival: when each falls, and what mattered against whom.</summary>
internal static class RivalsSection
{
    public static Section Of(ExplanationWording t) => new("rivals", "Rival by rival", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var r = t.Answer.Rivals;
        if (r.Rows.IsEmpty)
        {
            yield return new Paragraph("The scenario declares no outcome that says a rival has fallen.");
            yield break;
        }
        var fall = t.Answer.Scenario.Outcomes.FirstOrDefault(o => o.Name == t.Answer.Scenario.Question?.Fall);
        yield return new Paragraph(
            $"Different things can defeat different rivals. {(fall is null ? "" : $"A rival counts as out when {t.SaidOfOutcome(fall, "the rival")}. Someone who never had a seat is not defeated. ")}Each row removes one factor and keeps the others. A number near 0 means that the factor mattered little against that rival. A number below 0 means that it kept the rival in."
        );
        yield return new Table(
            $"How much more often each rival avoids defeat without each factor (percentage points; {Figures.Count(r.Runs)} runs per version, same random draws)",
            [new("factor"), .. r.Rivals.Select(x => new TableColumn(x, IsNumber: true))],
            [.. r.Rows.Select(x => Cell.Row([new Cell(Writing.Capital(x.Factor)), .. x.Rivals.Select(d => (Cell)d.Change)]))]
        );
        yield return new Table(
            "How often each rival is out at the end (% of runs), and since when (median and middle half of those runs)",
            [new("rival"), new("version"), new("out at the end", true), new("median month"), new("middle half")],
            [
                .. r.Falls.Select(
                    (f, i) =>
                        Cell.Row(
                            f.Rival,
                            i % 2 == 0 ? "with the powers" : "without the powers",
                            f.Fallen,
                            Month(f.Median),
                            f.Median is null ? "" : $"{Month(f.Early)} to {Month(f.Late)}"
                        )
                ),
            ]
        );
    }

    private static string Month(DateOnly? day) => day is { } d ? Figures.Month(d) : "";
}
