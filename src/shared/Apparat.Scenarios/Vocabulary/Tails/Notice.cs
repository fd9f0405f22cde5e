namespace Apparat.Vocabulary;

/// <summary>
/// How long before a meeting a motion must be announced. The motion waits for the first meeting after that time, and is dropped if it no longer
/// makes sense then.
/// </summary>
[Sentence("with {days} days notice", Wording = "with {days} days notice", Example = "with 28 days notice")]
internal sealed record Notice(int Days) : Tail
{
    public override string? Unplayed(Circumstances now, Rule head) =>
        head is Power power && (power.OffersMotions || power.Norms.OfType<InitiativeNorm>().Any())
            ? null
            : "in the model, only motions need notice";

    public override ImmutableArray<Reference> References => [new("no notice"), new("thirty days")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new NoticePeriod(Days)];
}
