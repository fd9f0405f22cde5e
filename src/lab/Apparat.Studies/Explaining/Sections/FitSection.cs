namespace Apparat.Studies;

/// <summary>The answer from fitted and from assumed inputs side by side, and how far the fit can be trusted.</summary>
internal static class FitSection
{
    private const string Heading = "What does the record decide?";

    /// <summary>Nothing if there is no fit.</summary>
    public static Section[] Of(Explanation answer) =>
        answer.Fit is { } fit
            ?
            [
                new(
                    "fit",
                    Heading,
                    [new Paragraph(FitReport.Method(fit)), SideBySide(answer, fit), .. FitReport.Sections(fit).SelectMany(Within)]
                ),
            ]
            : [];

    private static ReportBlock[] Within(Section part) =>
        part.Blocks is [Items list] ? [new Paragraph($"{part.Heading}:"), list] : [new Folded(part.Heading, part.Blocks)];

    private static Table SideBySide(Explanation answer, FitResult fit)
    {
        var (main, other) = fit.Passed ? ("fitted", "assumed") : ("assumed", "fitted");
        return new(
            "How often the outcome happens with and without the powers (% of runs, with 95% interval). "
                + (
                    fit.Passed
                        ? "The fit passes all its checks."
                        : $"The fit fails {fit.Gates.Count(g => !g.Passed)} of its {fit.Gates.Length} checks, so its rows are one more test and not a better answer."
                ),
            [new(""), new("inputs"), new("with", true), new("without", true), new("difference", true)],
            [
                .. answer
                    .Windows.Zip(answer.WithOtherInputs)
                    .Reverse()
                    .SelectMany(w => new[] { Row(w.First, main, w.First.PowersStruck), Row(w.First, other, w.Second) }),
            ]
        );

        static ImmutableArray<Cell> Row(WindowAnswer window, string inputs, Difference d) =>
            [PowersEffectByWindowSection.Name(window), inputs, d.First, d.Second, d.Change];
    }
}
