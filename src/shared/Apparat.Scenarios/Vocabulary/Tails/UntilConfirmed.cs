namespace Apparat.Vocabulary;

/// <summary>
/// It is valid at once but ends unless another body confirms it. At the next meeting of that body there is a vote on the people chosen; those who
/// lose it leave.
/// </summary>
[Sentence(
    "until [next] {organ} confirms/confirm [by {majority}]",
    Wording = "until confirmed by {organ} [by {majority}]",
    Example = "until Annual Meeting confirms by majority"
)]
internal sealed record UntilConfirmed(OrganId Organ, Threshold.Kind? Majority = null) : Tail
{
    public override ImmutableArray<Reference> References => [new("for good"), new("it needs consent beforehand")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        [
            .. head is SelectionRule selection
                ? selection.Fills.Select(t => new Influence(Organ, t, Hold.Confirm, Share, Decides: false))
                : [],
            new InterimTenure(
                Organ,
                new Threshold(Majority ?? Threshold.Kind.Majority).Shape(new Decision(Organ, Model.Majority.Simple, Open: true))
            ),
        ];
}
