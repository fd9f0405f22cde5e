namespace Apparat.Studies;

/// <summary>Whether the powers were necessary, and whether they were enough, with bounds that hold however runs are paired.</summary>
internal static class NecessitySection
{
    private static readonly string[] Formats = ["0", "0.#", "0.##", "0.###"];

    public static Section Of(ExplanationWording t) => new("necessary", "Was it necessary, was it enough?", [.. Blocks(t)]);

    private static IEnumerable<ReportBlock> Blocks(ExplanationWording t)
    {
        yield return new Paragraph(
            "Two questions. Probability of necessity (PN): when it happened with the powers, how often would it not have happened without them? Probability of sufficiency (PS): when it did not happen without the powers, how often would they have made it happen?"
        );
        yield return new Paragraph(
            "Both compare each run with a twin that uses the same random draws for the same decisions. Another way of pairing the runs would give other numbers, but they would still lie within the bounds."
        );
        yield return new Table(
            "How necessary and how sufficient the powers were, with the first replacements (%, with 95% interval)",
            [
                new("period"),
                new("necessary (PN)", true),
                new("bounds", true),
                new("sufficient (PS)", true),
                new("bounds", true),
                new("both (PNS)", true),
            ],
            [
                .. t.Answer.Windows.Select(w =>
                {
                    var n = w.PowersStruck.Necessity;
                    return Cell.Row(
                        PowersEffectByWindowSection.Name(w),
                        n.NecessaryUndefined is { } why ? new Cell(why) : n.Necessary,
                        Between(n.NecessaryBounds),
                        n.SufficientUndefined is { } whyNot ? new Cell(whyNot) : n.Sufficient,
                        Between(n.SufficientBounds),
                        n.NecessaryAndSufficient
                    );
                }),
            ]
        );
        if (t.Answer.Retrospective is { } back)
        {
            foreach (var block in LookingBack(t, back))
                yield return block;
        }
        yield return new Paragraph(
            "How strongly would people call the powers a cause? Two psychological models estimate this. One is the counterfactual effect size, from -100 to 100 (Quillien and Lucas 2023). The other is necessity-sufficiency strength, from 0 to 100 (Icard, Kominsky and Knobe 2017). Both depend on how normal the cause seems to people, so the table shows three cases. They describe how people judge, not what happened."
        );
        yield return Judgement([.. t.Answer.Windows.Select(w => (PowersEffectByWindowSection.Name(w), w.PowersStruck.Counts))]);
        yield return new Paragraph(
            "Something can be necessary for a rare outcome and still be far from enough. Always read both numbers together."
        );
        yield return new Paragraph(
            Wording.Of(t.Answer.Windows.Select(w => w.PowersStruck.Necessity), t.Answer.IsCalibrated) is { } words
                ? $"In words: {string.Join(", and ", new[] { words.Necessary, words.Sufficient }.Where(w => w.Length > 0))}."
                : "Apparat gives a verdict in words, such as \u201Cmainly depended on\u201D, only for a model that has been fitted to real data."
        );
    }

    // The third question: given all that is recorded, the same runs without the powers.
    private static IEnumerable<ReportBlock> LookingBack(ExplanationWording t, LookingBack back)
    {
        var all = back.Kept[0];
        yield return new Paragraph(
            $"Historians usually look back: given everything that really happened, would this have happened without the powers? To answer that, Apparat keeps those of the {Figures.Count(all.Difference.Counts.Runs)} runs from {Figures.Day(t.Answer.Windows[0].From)} that are closest to the record. It then looks at the same runs, with the same random draws, without the powers. Closeness is measured on {back.Compared} recorded facts; the main outcome is not one of them."
        );
        yield return new Table(
            "The runs closest to the record, with and without the powers (%, with 95% interval)",
            [
                new("runs"),
                new("number", true),
                new("recorded facts matched", true),
                new("it happens", true),
                new("without the powers", true),
                new("necessary (PN)", true),
                new("bounds", true),
            ],
            [
                // Where ties make two rules keep the same runs, one row is enough.
                .. back
                    .Kept.DistinctBy(k => k.Difference.Counts.Runs)
                    .Select(k =>
                    {
                        var n = k.Difference.Necessity;
                        return Cell.Row(
                            k.Nearest >= 1 ? "all" : $"the closest {Whole((double)k.Difference.Counts.Runs / all.Difference.Counts.Runs)}%",
                            Figures.Count(k.Difference.Counts.Runs),
                            Whole(k.Agreement),
                            k.Difference.First,
                            k.Difference.Second,
                            n.NecessaryUndefined is { } why ? new Cell(why) : n.Necessary,
                            Between(n.NecessaryBounds)
                        );
                    }),
            ]
        );
        yield return new Paragraph(
            "This is not the same as fitting the model to real data. All recorded facts count equally, although some are correlated. If the answer changes from row to row, it depends on how close a run must be."
        );
    }

    /// <summary>How strongly people would call it a cause, by two models of such judgements, for three ideas of how normal it is.</summary>
    public static Table Judgement(IReadOnlyList<(string Name, PairedCounts Counts)> comparisons) =>
        new(
            "How strongly people would call it a cause, if they see it as present in half, in a tenth or in nine tenths of similar cases",
            [
                new("comparison"),
                new("effect size, at 1/2", true),
                new("at 1/10", true),
                new("at 9/10", true),
                new("strength, at 1/2", true),
                new("at 1/10", true),
                new("at 9/10", true),
            ],
            [
                .. comparisons.Select(c =>
                {
                    var judged = new[] { 0.5, 0.1, 0.9 }.Select(n => CausalJudgement.Of(c.Counts, n)).ToList();
                    return Cell.Row([
                        new Cell(c.Name),
                        .. judged.Select(j => (Cell)j.EffectSize),
                        .. judged.Select(j => (Cell)j.NecessitySufficiency),
                    ]);
                }),
            ]
        );

    /// <summary>Bounds in hundredths, with as many decimals as it takes to tell them apart; <c>exactly</c> only where they are one number.</summary>
    internal static string Between(Bounds b)
    {
        if (!b.IsDefined)
            return "not defined";
        if (b.High - b.Low < 1e-12)
            return $"{Whole(b.Low)} exactly";
        var format = Formats.First(f => Said(b.Low, f) != Said(b.High, f) || f == Formats[^1]);
        return $"{Said(b.Low, format)} to {Said(b.High, format)}";
    }

    private static string Said(double value, string format) =>
        (100 * value).ToString(format, System.Globalization.CultureInfo.InvariantCulture);

    private static string Whole(double value) => Math.Round(100 * value).ToString("0", System.Globalization.CultureInfo.InvariantCulture);
}
