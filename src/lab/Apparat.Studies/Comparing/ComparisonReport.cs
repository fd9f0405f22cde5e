namespace Apparat.Studies;

/// <summary>What a change would have done to an outcome, as a report.</summary>
internal static class ComparisonReport
{
    /// <summary>How normal the change is taken to be where nobody says: as normal as not.</summary>
    public const double EvenOdds = 0.5;

    /// <summary>The report.</summary>
    /// <param name="scenario">Name of the scenario.</param>
    /// <param name="attack">The answer attacked; null if it was not.</param>
    /// <param name="colophon">Program and command.</param>
    public static Report Of(string scenario, CounterfactualAnswer answer, AttackTable? attack, string colophon)
    {
        var (d, c) = (answer.Difference, answer.Comparison);
        var n = d.Necessity;
        var (effectSize, strength) = CausalJudgement.Of(d.Counts, EvenOdds);
        return new(
            $"Two versions compared: how often {d.Sentence}",
            [
                .. new[] { answer.MissedRecord }.OfType<string>(),
                $"First version: {d.FirstVersion}. {Writing.Capital(d.Sentence)} {Figures.InHundredNamed(d.First)}.",
                $"Second version: {d.SecondVersion}. It happens {Figures.InHundred(d.Second)}.",
                d.Change.Low > 0 || d.Change.High < 0
                    ? $"That is a difference of {Figures.OfHundred(d.Change)}."
                    : $"That is no clear difference: {Figures.OfHundred(d.Change)}.",
                .. answer.WhoWinsInstead is [var first, .. var rest]
                    ? new[] { $"With the change: {char.ToLowerInvariant(first)}{rest}" }
                    : [],
                .. d.Deeds.Select(deed => deed.Text),
                "These results follow from assumed inputs; the model has not been fitted to real data.",
            ],
            [
                new(
                    "worlds",
                    "The two versions",
                    [
                        new Table(
                            $"How often it happens (% of {Figures.Count(c.Runs)} runs, with 95% interval; the difference in percentage points)",
                            [new("version"), new("% of runs", IsNumber: true), new("fingerprint")],
                            [
                                [d.FirstVersion, d.First, c.FirstFingerprint.ToString()],
                                [d.SecondVersion, d.Second, c.SecondFingerprint.ToString()],
                                ["difference", d.Change, ""],
                            ]
                        ),
                    ]
                ),
                new(
                    "necessity",
                    "Was it necessary, and was it enough?",
                    [
                        new Table(
                            "Is the first version necessary for the outcome, and is it sufficient? (%, with 95% interval). The bounds are the lowest and highest values that the two percentages above allow.",
                            [new("question"), new("%", IsNumber: true), new("bounds", IsNumber: true)],
                            [
                                [
                                    "Necessity (PN): when it happens with the first version, how often does it not happen with the second?",
                                    Cell(n.Necessary, n.NecessaryUndefined),
                                    Bounds(n.NecessaryBounds),
                                ],
                                [
                                    "Sufficiency (PS): when it does not happen with the second version, how often does it happen with the first?",
                                    Cell(n.Sufficient, n.SufficientUndefined),
                                    Bounds(n.SufficientBounds),
                                ],
                                [
                                    "Both (PNS): it happens with the first version only",
                                    n.NecessaryAndSufficient,
                                    Bounds(n.NecessaryAndSufficientBounds),
                                ],
                                ["The reverse: it happens with the second version only", n.AntiCausal, ""],
                                [
                                    "A score for how readily people would call the change a cause (counterfactual effect size)",
                                    effectSize,
                                    "",
                                ],
                                ["A second such score (necessity-sufficiency strength)", strength, ""],
                            ]
                        ),
                    ]
                ),
                .. attack is null ? ImmutableArray<Section>.Empty : [Attacks.Section([attack])],
                Passports.Section([answer.Passport]),
                .. answer.Cautions.IsEmpty
                    ? ImmutableArray<Section>.Empty
                    :
                    [
                        new(
                            "cautions",
                            "Keep in mind",
                            [.. answer.Cautions.Where(w => w.Id != "not-calibrated").Select(CautionsSection.CalloutOf)]
                        ),
                    ],
            ],
            [$"Seed {c.Seed}, {c.Runs} pairs of runs of {scenario}. {colophon}"]
        );
    }

    private static Cell Cell(Estimate value, string? undefined) => undefined is null ? value : new Cell(undefined);

    private static string Bounds(Bounds b) => b.IsDefined ? Invariant($"{100 * b.Low:0} to {100 * b.High:0}") : "not defined";
}
