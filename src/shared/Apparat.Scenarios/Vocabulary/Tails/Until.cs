namespace Apparat.Vocabulary;

/// <summary>How long the person chosen keeps the seat.</summary>
[Sentence("until next {organ}", Wording = "until the next [meeting of] {organ:meeting}", Example = "until next Annual Meeting")]
internal sealed record Until(OrganId Organ) : Tail
{
    public override ImmutableArray<Reference> References => [new("for the rest of the term"), new("until removed")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new InterimTenure(Organ)];
}
