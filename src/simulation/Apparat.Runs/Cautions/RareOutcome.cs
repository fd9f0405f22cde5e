namespace Apparat.Runs;

/// <summary>The outcome is rare even with its cause in place: necessity must not be quoted alone.</summary>
internal sealed record RareOutcome : Caution
{
    private const double Rare = 0.1;

    public override string Id => "rare-outcome";

    public override int Rank => 3;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (!answer.TellsNecessity)
            yield break;
        var rare = answer
            .Differences.Where(d => d.Counts.Runs > 0 && d.First.Value < Rare && d.Counts.Both + d.Counts.OnlyFirst > 0)
            .DistinctBy(d => (d.Statement, d.FirstWorld));
        foreach (var said in rare.GroupBy(d => d.Sentence))
        {
            var worlds = said.Select(d => Invariant($"{100 * d.First.Value:0.#}% of runs (version: {d.FirstVersion})"));
            yield return new(
                Id,
                string.Join("; ", said.Select(d => $"{d.Statement}: {d.SecondWorld}")),
                $"The outcome is rare. {said.Key} in only {string.Join(" and ", worlds)}.",
                "Something can be necessary for an outcome and still leave it unlikely.",
                "Always quote necessity together with sufficiency here."
            );
        }
    }
}
