namespace Apparat.Runs;

/// <summary>In some runs the cause prevents the outcome, so formulas that assume monotonicity do not apply.</summary>
internal sealed record NotMonotone : Caution
{
    public override string Id => "not-monotone";

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (!answer.TellsNecessity)
            yield break;
        var against = answer.Differences.Where(d => d.Counts.OnlySecond > 0).ToArray();
        if (against.Length > 0)
        {
            var runs = string.Join(", ", against.Select(d => $"{d.Counts.OnlySecond} of {d.Counts.Runs}"));
            yield return new(
                Id,
                string.Join("; ", against.Select(d => $"{d.Statement}: {d.SecondWorld}")),
                $"Sometimes the outcome happens only after the change: in {runs} runs.",
                "The cause sometimes works against its effect, so the difference understates how often it matters.",
                "Read necessity and sufficiency together with their bounds."
            );
        }
    }
}
