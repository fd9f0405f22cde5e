namespace Apparat.Vocabulary;

/// <summary>Another body must agree to the person chosen, or to the decision.</summary>
[Sentence("with the consent of {body}", Wording = "with the consent of {body}", Example = "with the consent of Board")]
[Sentence("with the approval of {body}")]
internal sealed record Consent(OrganId Body) : Tail
{
    public override string? Unplayed(Circumstances now, Rule head) => (head as Dismisses)?.ConsentSkipped(now);

    public override ImmutableArray<Reference> References => [new("the choice stands"), new("lot among the eligible")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        [
            .. head is SelectionRule selection
                ? selection.Fills.Select(t => new Influence(Body, t, Hold.Confirm, Share, Decides: false))
                : [],
            new SeatConsent(this, By, Days: null),
            new MotionConsent(By, Days: null),
        ];

    private Decision By => new(Body, Majority.Simple, Open: true);
}
