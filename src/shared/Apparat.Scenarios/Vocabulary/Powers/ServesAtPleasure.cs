namespace Apparat.Vocabulary;

/// <summary>A body can remove the holders at any meeting, by a motion.</summary>
[Sentence(
    "{targets} serves/serve at the pleasure of {body}",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Notice), typeof(OwnQuorum), typeof(Recusal)],
    Wording = "{targets} shall hold office at the pleasure of {body}",
    Example = "Chair serves at the pleasure of Council"
)]
internal sealed record ServesAtPleasure(ImmutableArray<OrganId> Targets, OrganId Body) : Power
{
    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Targets);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("stays to the end of the term"), new("removed only by those who chose")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Body, t, Hold.Remove, Share, Decides: true)), new MotionRight(Propose, Wording, CarryOut)];

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var target in Targets)
            RemovalMotions.Offer(now, moves, By(Body), target);
    }

    private Phrase Wording(Situation now, in Move move) => RemovalMotions.Asks(move);

    private void CarryOut(in Move move, WorldEdit edit) => RemovalMotions.Vacate(move, new OrganId(move.Object), edit);
}
