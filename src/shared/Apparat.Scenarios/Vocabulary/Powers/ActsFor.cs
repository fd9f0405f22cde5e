namespace Apparat.Vocabulary;

/// <summary>A smaller body decides for a larger one between its meetings.</summary>
[Sentence(
    "{body} acts/act for {principal} between meetings",
    Takes = [typeof(UntilConfirmed)],
    Unplayed = "in the model, a body decides only when it meets; another clause says who fills seats between meetings",
    Wording = "{body} shall exercise the powers of {principal} between its meetings",
    Example = "Executive acts for Board between meetings until Board confirms"
)]
internal sealed record ActsFor(OrganId Body, OrganId Principal) : Power
{
    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("nobody acts between meetings"), new("only what cannot wait")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Body, Principal, Hold.Review, Share, Decides: false),
            new ActingNorm(Body, Principal, TailOf<UntilConfirmed>()?.Organ),
        ];
}
