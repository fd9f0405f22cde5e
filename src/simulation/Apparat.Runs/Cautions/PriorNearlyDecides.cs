namespace Apparat.Runs;

/// <summary>The prior alone nearly decides the outcome.</summary>
internal sealed record PriorNearlyDecides : Caution
{
    private const double Sure = 0.9;

    public override string Id => "prior-nearly-decides";

    public override int Rank => 1;

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        if (answer.PriorPredictive is { IsDefined: true } prior && (prior.Value >= Sure || prior.Value <= 1 - Sure))
        {
            yield return new(
                Id,
                "prior predictive probability",
                Invariant($"The assumptions alone nearly decide the outcome: it happens in {100 * prior.Value:0.#}% of runs."),
                prior.Value >= Sure
                    ? "An outcome that is nearly certain from the start leaves little for any factor to explain."
                    : "An outcome that the model rarely produces is explained by few runs, and most of it is attributed to chance.",
                "Find out which assumed ranges cause this before you quote any contribution."
            );
        }
    }
}
