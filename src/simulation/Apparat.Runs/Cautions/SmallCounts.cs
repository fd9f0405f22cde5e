namespace Apparat.Runs;

/// <summary>A number rests on few runs in which the versions differ, or in which the outcome happened.</summary>
internal sealed record SmallCounts : Caution
{
    private const int Few = 30;

    public override string Id => "small-counts";

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        var few = answer.Differences.Where(d => d.Counts.Runs > 0 && Cases(d.Counts) < Few).ToList();
        if (few.Count == 0)
            yield break;
        var fewest = Counted(few.MinBy(d => Cases(d.Counts))!.Counts);
        yield return new(
            Id,
            string.Join("; ", few.Select(d => $"{d.Statement}: {d.SecondWorld}")),
            few.Count == 1
                ? $"One comparison rests on few cases: {fewest}."
                : $"{few.Count} comparisons rest on fewer than {Few} cases each. In the weakest, {fewest}.",
            answer.TellsNecessity
                ? "With so few cases the ranges may be too narrow, and necessity and sufficiency are unstable."
                : "With so few cases the ranges may be too narrow.",
            "Use more runs (--runs)."
        );
    }

    private static long Cases(PairedCounts c) => c.OnlyFirst + Math.Min(c.Both, c.OnlySecond);

    private static string Counted(PairedCounts c) =>
        c.Both + c.OnlyFirst < Few ? $"the outcome happens in {c.Both + c.OnlyFirst} of {c.Runs} runs"
        : c.OnlyFirst + c.OnlySecond > 0 ? $"the two versions differ in only {c.OnlyFirst + c.OnlySecond} of {c.Runs} runs"
        : Invariant(
            $"the two versions differ in 0 of {c.Runs} runs, so in at most {100 * Proportion.RuleOfThree(c.Runs):0.##}% of all runs (rule of three)"
        );
}
