namespace Apparat.Studies;

/// <summary>The two readings of the question side by side, and the same answers under other choices.</summary>
internal static class PowersEffectByWindowSection
{
    public static Section Of(ExplanationWording t) => new("windows", "What the powers of the office did", [.. Blocks(t)]);

    /// <summary>A window in the reader's words.</summary>
    public static string Name(WindowAnswer w) => w.IsForward ? $"From {Figures.Day(w.From)}" : $"After {Figures.Day(w.From)}";

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        var a = t.Answer;
        yield return new Paragraph(
            a.Windows.Length > 1
                ? $"The question can be read in two ways. One asks what the powers did after {Figures.Day(a.Windows[1].From)}, with everyone in the seat they really had by then. Who was loyal to whom by then is the model's guess. The other asks what the powers did from the very beginning."
                : "The powers are removed from the first day on. Title, seat and rank stay."
        );
        yield return new Paragraph(
            "When a power is removed, something else must decide in its place, and that choice can change the answer. So the model tries two replacements for each power and shows both results. \"What was compared\" lists them."
        );
        foreach (var window in a.Windows)
        {
            var rows = Worlds(window);
            yield return new IntervalDots(rows)
            {
                Title = $"{Name(window)}: how often {t.Happens} (% of runs)",
                Alt =
                    $"Dots with intervals for {rows.Length} versions. {string.Join(" ", rows.Take(2).Select(r => $"{Writing.Capital(r.Label)}: {Figures.Percent(r.Value)}."))}",
            };
        }
        yield return new Table(
            "The difference that the powers make (% of runs and percentage points, with 95% interval; each pair of runs uses the same random draws)",
            [
                new("period"),
                new("the powers, compared with"),
                new("with", true),
                new("compared with", true),
                new("difference", true),
                new("runs", true),
            ],
            [
                .. a.Windows.SelectMany(w =>
                    Differences(w)
                        .Select(x =>
                            Cell.Row(
                                Name(w),
                                x.Name,
                                x.Difference.First,
                                x.Difference.Second,
                                x.Difference.Change,
                                Figures.Count(x.Difference.Counts.Runs)
                            )
                        )
                ),
            ]
        );
        if (a.Windows[0].FirstSizes is not null)
            yield return new Paragraph(
                "The model uses the real sizes of bodies and dates of meetings. Those were political choices too. So in the rows marked \"starting sizes\", bodies never grow and meet as the rules say."
            );
    }

    private static ImmutableArray<(string Label, Estimate Value, bool Strong)> Worlds(WindowAnswer w)
    {
        var rows = ImmutableArray.CreateBuilder<(string Label, Estimate Value, bool Strong)>();
        rows.Add(("with the powers", w.PowersStruck.First, true));
        rows.Add(("without them, first replacement", w.PowersStruck.Second, true));
        rows.Add(("without them, second replacement", w.PowersStruckSecond.Second, false));
        if (w.FirstSizes is { } sizes)
        {
            rows.Add(("starting sizes, with the powers", sizes.First, false));
            rows.Add(("starting sizes, without them", sizes.Second, false));
        }
        if (w.AnotherInChair is { } another)
            rows.Add(("another contender in the office", another.Second, false));
        return rows.ToImmutable();
    }

    private static IEnumerable<(string Name, Difference Difference)> Differences(WindowAnswer w)
    {
        yield return ("without them, first replacement", w.PowersStruck);
        yield return ("without them, second replacement", w.PowersStruckSecond);
        if (w.FirstSizes is { } sizes)
            yield return ("starting sizes, without them", sizes);
        if (w.AnotherInChair is { } another)
            yield return ("another contender in the office", another);
    }
}
