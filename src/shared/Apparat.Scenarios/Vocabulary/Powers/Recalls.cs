namespace Apparat.Vocabulary;

/// <summary>Voters can remove people from office in a vote that must be held (recall).</summary>
[Sentence(
    "{voters} votes/vote to remove {targets:any}",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Cause), typeof(Notice), typeof(Petition), typeof(OwnQuorum), typeof(Recusal)],
    Wording = "{voters} shall vote [within {within}] on the removal of {targets:any}",
    Example = "Members vote within 60 days to remove any Director by majority, on petition of 10% of Members"
)]
[Sentence("{voters} votes/vote within {within} to remove {targets:any}")]
internal sealed record Recalls(OrganId Voters, ImmutableArray<OrganId> Targets, Period? Within = null) : Power
{
    public override OrganId Holder => Voters;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Targets);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("no recall"), new("safe until the term ends")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Targets.Select(t => new Influence(Voters, t, Hold.Remove, Share, Decides: true)),
            new MotionRight(Propose, Wording, CarryOut),
            .. Within is { } within ? [new VoteDeadline(within)] : Array.Empty<IEffect>(),
        ];

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var target in Targets)
            RemovalMotions.Offer(now, moves, By(Voters), target);
    }

    private Phrase Wording(Situation now, in Move move) => RemovalMotions.Asks(move);

    private void CarryOut(in Move move, WorldEdit edit) => RemovalMotions.Vacate(move, new OrganId(move.Object), edit);
}
