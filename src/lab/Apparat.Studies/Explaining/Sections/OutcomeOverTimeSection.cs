namespace Apparat.Studies;

/// <summary>The outcome and the measures through the years, with the powers and without.</summary>
internal static class OutcomeOverTimeSection
{
    private const int MostMarks = 10;
    private const string With = "with the powers";
    private const string Without = "without the powers";

    public static Section Of(ExplanationWording t) => new("years", "Year by year", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var a = t.Answer;
        var worlds = a.OverTime.Select(s => s.World).Distinct().ToList();
        var outcome = a.OverTime.Where(s => s.IsOutcome && s.Name == t.Outcome && s.Subject == a.Holder && !s.Points.IsEmpty).ToList();
        if (outcome.Count == 0)
        {
            yield return new Paragraph("These runs have no monthly data.");
            yield break;
        }
        yield return new Paragraph(
            $"The lines show how often, month by month, {t.Happens}. The band is the 95% interval. Dotted lines mark dated events that are the same in every run{More(t)}."
        );
        yield return new LinesOverTime([.. outcome.Select(s => Named(s))], Marks(t))
        {
            Title = $"How often it is true, with and without the powers of {t.Office} (% of runs)",
            Alt = $"Two lines from {a.Scenario.Calendar.From.Year} to {a.Scenario.Calendar.Until.Year}. {Ends(outcome)}",
        };
        foreach (var measure in a.OverTime.Where(s => !s.IsOutcome && !s.Points.IsEmpty).GroupBy(s => s.Name))
            yield return Divided(t, measure.Key, [.. measure], worlds);

        Line Named(TimeSeries s) => new(worlds.IndexOf(s.World) == 0 ? With : Without, s.Points, worlds.IndexOf(s.World) > 0);

        string Ends(IReadOnlyList<TimeSeries> lines) =>
            string.Join(
                " ",
                lines.Select(s => $"{Writing.Capital(Named(s).Name)}, it is true at the end {Figures.InHundred(s.Points[^1].Value)}.")
            );
    }

    // Parts of one whole are drawn one on the other; anything else as a line for the holder.
    private static Chart Divided(ExplanationWording t, string name, ImmutableArray<TimeSeries> series, List<string> worlds)
    {
        var a = t.Answer;
        var measure = a.Scenario.Measures.FirstOrDefault(m => m.Name == name);
        var organ = a.Scenario.Charter.Organs.FirstOrDefault(o => measure is not null && ColumnName.Slug(o.Name) == measure.About)?.Name;
        var what = measure?.Meaning ?? name.Replace('_', ' ');
        var title = organ is null ? Writing.Capital(what) : $"{organ}: {what} (%)";
        var people = a.Scenario.Cast.Contenders.Select(c => a.Scenario[c].Name).OrderBy(n => n == a.Holder ? 0 : 1).ToImmutableArray();
        if (IsPartition(series))
        {
            var drawn = people.Where(p => series.Any(s => s.Subject == p)).ToImmutableArray();
            var panels = worlds
                .Where(w => series.Any(s => s.World == w))
                .Select(w => new PartsPanel(
                    worlds.IndexOf(w) == 0 ? Writing.Capital(With) : Writing.Capital(Without),
                    [.. drawn.Select(p => series.First(s => s.World == w && s.Subject == p).Points)]
                ))
                .ToImmutableArray();
            return new PartsOverTime(drawn, panels, "nobody's supporters")
            {
                Title = title,
                Alt =
                    $"Bands from {a.Scenario.Calendar.From.Year} to {a.Scenario.Calendar.Until.Year}, one panel per version. {string.Join(" ", panels.Select(p => $"{p.Title}, {a.Holder} ends with {Figures.Percent(p.Series[0][^1].Value)}."))}",
            };
        }
        return new LinesOverTime(
            [
                .. series
                    .Where(s => s.Subject == a.Holder)
                    .Select(s => new Line(worlds.IndexOf(s.World) == 0 ? With : Without, s.Points, worlds.IndexOf(s.World) > 0)),
            ],
            Marks(t)
        )
        {
            Title = $"{title} ({a.Holder})",
            Alt = $"The average for {a.Holder} over all runs, month by month, with and without the powers.",
            Unit = measure is null ? "%" : $"% of {measure.Unit}",
        };
    }

    private static bool IsPartition(ImmutableArray<TimeSeries> series) =>
        series.Select(s => s.Subject).Distinct().Count() > 1
        && series
            .GroupBy(s => s.World)
            .All(w =>
                Enumerable
                    .Range(0, w.Min(s => s.Points.Length))
                    .All(i => w.All(s => s.Points[i].Value.Value >= 0) && w.Sum(s => s.Points[i].Value.Value) <= 1 + 1e-9)
            );

    private static string More(ExplanationWording t) =>
        Given(t).Count() is > MostMarks and var all ? $" (the first {MostMarks} of {all})" : "";

    private static IEnumerable<HistoricalEvent> Given(ExplanationWording t) =>
        t.Answer.Scenario.Events.Where(e => e.Kind == FactKind.Given);

    private static ImmutableArray<Mark> Marks(ExplanationWording t) =>
        [.. Given(t).OrderBy(e => e.Date).Take(MostMarks).Select(e => new Mark(e.Date, e.Name))];
}
