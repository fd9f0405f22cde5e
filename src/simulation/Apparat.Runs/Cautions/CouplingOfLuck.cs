namespace Apparat.Runs;

/// <summary>PN, PS and PNS depend on how runs are paired. Probabilities and their differences do not.</summary>
internal sealed record CouplingOfLuck : Caution
{
    public override string Id => "coupling-of-luck";

    public override int Rank => 6;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (!answer.TellsNecessity)
            yield break;
        if (answer.Differences.Any(d => d.Counts.Runs > 0))
        {
            yield return new(
                Id,
                "necessity and sufficiency",
                "Both versions of the rules use the same random draws: one for each decision that a person makes in a month.",
                "Another way of pairing the runs would change the probabilities of necessity and sufficiency, but not their bounds.",
                "Quote the bounds together with the estimate."
            );
        }
    }
}
