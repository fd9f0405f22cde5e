namespace Apparat.Studies;

/// <summary>The report of a robustness check.</summary>
internal static class RobustnessReport
{
    /// <summary>The report.</summary>
    /// <param name="colophon">Program and command.</param>
    /// <param name="heading">What the rows are.</param>
    public static Report Of(RobustnessAnswer answer, string colophon, string heading = "One design choice changed at a time")
    {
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
                new("cautions", "Keep in mind", [.. warnings.Select(CautionsSection.CalloutOf)]),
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
        var told = answer.Choices.Where(c => c.Office.IsDefined).ToList();
        yield return Finding(answer, told);
        yield return $"In the standard model, {answer.Sentence} {Figures.InHundredNamed(standard.First)}. The effect of {answer.Followed} is {Figures.OfHundred(standard.Change)}.";
        if (told.Count == 0)
            yield break;
        var (least, most) = (told.MinBy(c => c.Office.Value)!, told.MaxBy(c => c.Office.Value)!);
        yield return least == most
            ? $"With \"{Named(most)}\" it is {Figures.OfHundred(most.Office)}{(told.Count > 1 ? ", and the other results are the same size" : "")}."
            : $"The effect is smallest with \"{Named(least)}\": {Figures.OfHundred(least.Office)}. It is largest with \"{Named(most)}\": {Figures.OfHundred(most.Office)}.";
        var best = told.MaxBy(c => c.WithoutThePowers.Value)!;
        yield return $"Without {answer.Followed}, it happens {Figures.InHundred(standard.Second)} in the standard model, and at most {Figures.InHundred(best.WithoutThePowers)}, with \"{Named(best)}\".";
        var moved = told.Count(c => c.OfficeChange.Low > 0 || c.OfficeChange.High < 0);
        yield return $"The size of the effect changes by more than chance explains in {(moved == 0 ? "none" : Figures.Count(moved))} of the other designs.";
    }

    private static string Finding(RobustnessAnswer answer, List<ChoiceEffect> told)
    {
        if (told.Count == 0)
            return "No other design of the model has a result, so the answer is untested.";
        var standard = answer.Standard.Change;
        var designs = $"{Writing.Count(told.Count, "other design")} of the model";
        var clear = told.Count(c => c.Office.Low > 0 || c.Office.High < 0);
        if (!(standard.Low > 0 || standard.High < 0))
            return $"These runs show no clear effect of {answer.Followed} in the standard model. They show one in {clear} of {designs}.";
        var turned = told.Where(c => c.Turns(standard)).Select(c => $"\"{Named(c)}\"").ToList();
        var holding = clear - turned.Count;
        return $"The answer holds in {(holding == told.Count && holding > 1 ? "all" : $"{holding} of")} {designs}: with {answer.Followed}, it is {(standard.Value > 0 ? "more" : "less")} likely that {answer.Sentence}."
            + (turned.Count > 0 ? $" The opposite is true with {Writing.List(turned)}." : "")
            + (clear < told.Count ? $" In {told.Count - clear}, these runs show no clear effect." : "");
    }

    private static string Named(ChoiceEffect c) => $"{c.Choice.Name}: {c.Choice.Alternative}";
}
