namespace Apparat.Vocabulary;

/// <summary>
/// How long before a meeting a motion must be announced. The motion waits for the first meeting after that time, and is dropped if it no longer
/// makes sense then.
/// </summary>
[Sentence("with {days} days notice", Wording = "with {days} days notice", Example = "with 28 days notice")]
public sealed record Notice(int Days) : Tail
{
    /// <inheritdoc/>
    public override string? Unplayed(Circumstances now, Rule head) =>
        head is Power power && (power.OffersMotions || power.Norms.OfType<InitiativeNorm>().Any())
            ? null
            : "in the model, only motions need notice";

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References => [new("no notice"), new("thirty days")];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new NoticePeriod(Days)];
}
