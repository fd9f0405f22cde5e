namespace Apparat.Vocabulary;

/// <summary>It is valid unless a body objects in time.</summary>
[Sentence(
    "unless {body} objects/object [within {within}]",
    Wording = "unless {body} objects/object [within {within}]",
    Example = "unless Board objects within 30 days"
)]
internal sealed record Unless(OrganId Body, Period? Within = null) : Tail
{
    public override bool SettlesSilence => true;

    private Decision By => new(Body, Majority.Simple with { Strict = false }, Open: true);

    public override ImmutableArray<Reference> References => [new("nobody may object"), new("the body must consent")];

    /// <remarks>A body that does not meet in time has not objected; one that meets objects by more than half.</remarks>
    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        [
            .. head is SelectionRule selection
                ? selection.Fills.Select(t => new Influence(Body, t, Hold.Confirm, Share, Decides: false))
                : [],
            new SeatConsent(this, By, Within?.Days),
            new MotionConsent(By, Within?.Days),
        ];
}
