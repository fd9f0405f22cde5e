using Apparat.Analysis;

namespace Apparat.Reporting;

/// <summary>The report of a robustness check.</summary>
public static class RobustnessReport
{
    /// <summary>The report.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="colophon">Program and command.</param>
    /// <param name="heading">What the rows are.</param>
    public static Report Of(RobustnessAnswer answer, string colophon, string heading = "One design choice changed at a time")
    {
        ArgumentNullException.ThrowIfNull(answer);
        var warnings = Caution.AllFor(answer);
        return new(
            answer.Title,
            [.. Lead(answer)],
            [
                new(
                    "choices",
                    heading,
                    [
                        new Table(
                            $"How often {answer.Sentence} (% of runs), and the effect of {answer.Followed} (percentage points). {Figures.Count(answer.Runs)} runs per version, with 95% interval",
                            [
                                new("design choice"),
                                new("standard"),
                                new("tried instead"),
                                new("% of runs", IsNumber: true),
                                new("minus standard", IsNumber: true),
                                new("effect", IsNumber: true),
                                new("effect minus standard", IsNumber: true),
                            ],
                            [
                                ["none", "", "", answer.Standard.First, "", answer.Standard.Change, ""],
                                .. answer.Choices.Select(c =>
                                    Cell.Row(
                                        c.Choice.Name,
                                        c.Choice.Standard,
                                        c.Choice.Alternative,
                                        c.Headline.First,
                                        c.Headline.Change,
                                        c.Office,
                                        c.OfficeChange
                                    )
                                ),
                            ]
                        ),
                    ]
                ),
                new("cautions", "Keep in mind", [.. warnings.Select(Callout.Of)]),
                OfComparisons(answer),
            ],
            [$"Seed {answer.Seed}. {colophon}"]
        );
    }

    private static Section OfComparisons(RobustnessAnswer answer)
    {
        var section = Passports.Section([answer.Passport, .. answer.Choices.Select(c => c.Passport)]);
        return section with
        {
            Blocks =
            [
                .. section.Blocks,
                new Paragraph($"For the effect of {answer.Followed} under another design, both versions use that design."),
            ],
        };
    }

    private static IEnumerable<string> Lead(RobustnessAnswer answer)
    {
        var standard = answer.Standard;
        yield return $"In the standard model, {answer.Sentence} {Figures.InHundredNamed(standard.First)}. The effect of {answer.Followed} is {Figures.OfHundred(standard.Change)}.";
        var told = answer.Choices.Where(c => c.Office.IsDefined).ToList();
        if (told.Count == 0)
            yield break;
        var (least, most) = (told.MinBy(c => c.Office.Value)!, told.MaxBy(c => c.Office.Value)!);
        yield return $"Apparat tried {told.Count} alternative models. The effect is smallest with \"{Named(least)}\": {Figures.OfHundred(least.Office)}. It is largest with \"{Named(most)}\": {Figures.OfHundred(most.Office)}.";
        var best = told.MaxBy(c => c.WithoutThePowers.Value)!;
        yield return $"Without {answer.Followed}, it happens {Figures.InHundred(standard.Second)} in the standard model, and at most {Figures.InHundred(best.WithoutThePowers)}, with \"{Named(best)}\".";
        var turned = told.Where(c => c.Turns(standard.Change)).ToList();
        var moved = told.Count(c => c.OfficeChange.Low > 0 || c.OfficeChange.High < 0);
        yield return turned.Count == 0
            ? $"None of the alternative models reverses the effect; {moved} of them change its size by more than chance explains."
            : $"The effect is reversed by: {string.Join(", ", turned.Select(Named))}.";
    }

    private static string Named(ChoiceEffect c) => $"{c.Choice.Name}: {c.Choice.Alternative}";
}
