namespace Apparat.Vocabulary;

/// <summary>
/// Removes people from their seats. A body votes on it. An office-holder can do so every month, and so can a body's leader if the clause says
/// nothing of a vote.
/// </summary>
[Sentence(
    "{body} dismisses/dismiss|removes/remove {targets:any}",
    Takes = [
        typeof(Threshold),
        typeof(Secret),
        typeof(Cause),
        typeof(Notice),
        typeof(Consent),
        typeof(Petition),
        typeof(OwnQuorum),
        typeof(Recusal),
    ],
    Wording = "{body} may remove {targets:any}",
    Example = "Secretariat dismisses Branch Secretaries"
)]
[Sentence(
    "{targets:any} is/are|be dismissed|removed [at any time] [with or without cause] by {body} [at any time] [with or without cause]"
)]
[Sentence("{body} dismisses/dismiss|removes/remove {targets:any} at any time [with or without cause]")]
internal sealed record Dismisses(OrganId Body, ImmutableArray<OrganId> Targets) : Power
{
    private const double Quarter = 3;

    /// <summary>Directed replacement per seat and month by a head of ordinary diligence.</summary>
    public Parameter Kappa { get; init; } =
        new(
            "kappa",
            new LogNormal(0.02, 0.6),
            "per seat and month",
            "how often an average office-holder replaces people on purpose",
            "weakly informed"
        )
        {
            Accrues = Accrual.Rate,
        };

    /// <summary>What a challenge to its head takes off the rate, fading over a quarter; at 0 nothing.</summary>
    public Parameter Restraint { get; init; } =
        new("restraint", new Fixed(0), "share", "how much patronage slows when the patron has just been challenged", "declared");

    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Targets);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("stays to the end of the term"), new("removed only by those who chose")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Targets.Select(t => new Influence(Body, t, Hold.Remove, Share, Decides: true)),
            new MotionRight(Propose, Wording, CarryOut),
            new RoutineWork(Work),
        ];

    /// <summary>Says so if one person removes people in play without the consent that the clause asks for.</summary>
    internal string? ConsentSkipped(Circumstances now) =>
        now.Charter[Body].Seats == 1 ? $"in the model, {now.Name(Body)} removes people without asking for consent" : null;

    // These say how a motion is decided, so the leader of a body cannot act for it.
    private bool NeedsVote => Tails.Any(t => t is Consent or Petition or Threshold or Secret or OwnQuorum or Recusal);

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var target in Targets)
            RemovalMotions.Offer(now, moves, By(Body), target);
    }

    private Phrase Wording(Situation now, in Move move) => RemovalMotions.Asks(move);

    private void CarryOut(in Move move, WorldEdit edit) => RemovalMotions.Vacate(move, new OrganId(move.Object), edit);

    private void Work(Routine routine)
    {
        if (NeedsVote && routine.Now.MostSeats(Body) != 1)
            return;
        var rate = routine.Now[Kappa];
        if (
            routine.Now[Restraint] is > 0 and var restraint
            && routine.Now.SinceAttacked(routine.Now.Actor(Body)) is < double.PositiveInfinity and var since
        )
            rate *= 1 - (restraint * StableMath.Exp(-since / Quarter));
        foreach (var target in Targets)
            routine.Weed(Body, target, rate);
    }
}
