namespace Apparat.Vocabulary;

/// <summary>Can reverse a decision about a person, such as an expulsion, a refusal or a count.</summary>
[Sentence(
    "{body} hears/hear appeals against {against}",
    Takes = [typeof(Threshold)],
    Unplayed = "in the model, a decision about a person is never a mistake that could be corrected",
    Wording = "appeals against decisions of {against} shall be heard by {body}",
    Example = "Appeals Committee hears appeals against Board"
)]
internal sealed record HearsAppeals(OrganId Body, OrganId Against) : Power
{
    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("decisions are final"), new("the members hear appeals")];

    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Body, Against, Hold.Review, Share, Decides: false), new AppealNorm(Body, Against)];
}
