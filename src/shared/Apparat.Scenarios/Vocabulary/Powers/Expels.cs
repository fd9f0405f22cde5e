namespace Apparat.Vocabulary;

/// <summary>Expels members of a body from the organisation, so that they lose every seat.</summary>
[Sentence(
    "{body} expels/expel {targets:any}",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Cause), typeof(Notice), typeof(OwnQuorum), typeof(Recusal)],
    Wording = "{body} may expel {targets:any}",
    Example = "Joint Meeting expels Council by two thirds"
)]
[Sentence("{targets} is/are|be expelled by {body}")]
internal sealed record Expels(OrganId Body, ImmutableArray<OrganId> Targets) : Power
{
    public override OrganId Holder => Body;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("sanction not available"), new("expelled only by those who chose")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Body, t, Hold.Expel, Share, Decides: true)), new MotionRight(Propose, Wording, CarryOut)];

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var target in Targets)
            RemovalMotions.Offer(now, moves, By(Body), target, ofMembership: true);
    }

    private Phrase Wording(Situation now, in Move move) => $"to expel {move.Struck}";

    private void CarryOut(in Move move, WorldEdit edit)
    {
        if (!move.Target.IsNone)
            edit.Stand(move.Target, Standing.Expelled);
        if (!move.Second.IsNone)
            edit.Stand(move.Second, Standing.Expelled);
        if (!move.Third.IsNone)
            edit.Stand(move.Third, Standing.Expelled);
    }
}
