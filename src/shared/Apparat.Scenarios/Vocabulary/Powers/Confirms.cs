namespace Apparat.Vocabulary;

/// <summary>Must agree to people who were chosen for a body; without that, they do not get the seat.</summary>
[Sentence(
    "{body} confirms/confirm {targets}",
    Takes = [typeof(Threshold), typeof(Silence)],
    Wording = "{targets} shall be confirmed by {body}",
    Example = "Council confirms Branch Secretaries"
)]
internal sealed record Confirms(OrganId Body, ImmutableArray<OrganId> Targets) : Power
{
    public override OrganId Holder => Body;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("no confirmation is needed"), new("the whole membership confirms")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Targets.Select(t => new Influence(Body, t, Hold.Confirm, Share, Decides: false)),
            .. Targets.Select(t => new SeatConfirmation(t, By(Body))),
        ];
}
