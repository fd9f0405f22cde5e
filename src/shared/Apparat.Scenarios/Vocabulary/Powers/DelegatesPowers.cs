namespace Apparat.Vocabulary;

/// <summary>Gives its powers to another body or office, for good or until it takes them back.</summary>
[Sentence(
    "{principal} delegates/delegate its powers to {body}",
    Takes = [typeof(UntilConfirmed), typeof(Lasting)],
    Unplayed = "in the model, only the body or office named in a clause uses its power",
    Wording = "{principal} may delegate its powers to {body}",
    Example = "Board delegates its powers to Executive"
)]
internal sealed record DelegatesPowers(OrganId Principal, OrganId Body) : Power
{
    public override OrganId Holder => Principal;

    public override ImmutableArray<Reference> References => [new("powers may not be delegated"), new("delegated matter by matter")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Body, Principal, Hold.Review, Share, Decides: false),
            new ActingNorm(Body, Principal, TailOf<UntilConfirmed>()?.Organ),
        ];
}
