namespace Apparat.Vocabulary;

/// <summary>
/// Adds seats to a body at one of its own meetings, before they are filled. A group can win a majority this way without removing anyone, and the
/// person who draws up the slate gains most.
/// </summary>
[Sentence(
    "{body} enlarges/enlarge {target}",
    Takes = [typeof(Threshold), typeof(AtMost), typeof(OwnQuorum)],
    Wording = "{body} may increase the number of members of {target}",
    Example = "Congress enlarges Council"
)]
internal sealed record Enlarges(OrganId Body, OrganId Target) : Power
{
    internal static readonly Parameter OneStep = new(
        "enlargement",
        new Uniform(0, 0.5),
        "share of its seats",
        "by how much one decision enlarges a body",
        "weakly informed"
    );

    /// <summary>Seats added at a time; at 0 the size stays.</summary>
    public Parameter Step { get; init; } = OneStep;

    public override OrganId Holder => Body;

    public override OrganId? Resizes => Target;

    public override string? Unplayed(Circumstances now, Rule head) =>
        now.Charter[Target] is var body && body.MostSeats > body.Seats
            ? null
            : $"{body.Name} has no room for more seats than its {body.Seats}: it has no \"most\"";

    public override ImmutableArray<Reference> References =>
        [new("the size stays"), new("new seats are filled by lot", new EnlargesByLot(Body, Target) { Step = Step, Tails = Tails })];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Body, Target, Hold.Shape, Share, Decides: true),
            new MotionRight(Propose, Wording, CarryOut),
            new IdleWhen(now => now[Step] <= 0),
            new RegularItem(),
        ];

    private void Propose(Situation now, MoveList moves)
    {
        if (Enlarged(now, this, Target, now[Step]) is > 0 and var seats)
            moves.Add(moves.By(By(Body), PersonId.None, Target.Index, seats));
    }

    private Phrase Wording(Situation now, in Move move) => $"to enlarge {Target} from {now.SizeOf(Target)} to {(int)move.Position} seats";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Resize(Target, (int)move.Position);

    // The seats after one step; 0 if there is no room.
    internal static int Enlarged(Situation now, Rule by, OrganId target, double step)
    {
        var size = now.Holders(target).Length;
        var more = Math.Max(1, (int)Math.Round(step * size));
        if (by.TailOf<AtMost>() is { } cap && cap.Count < more && now.Decides(cap))
            more = cap.Count;
        var seats = Math.Min(now.MostSeats(target), size + more);
        return seats > size ? seats : 0;
    }
}

/// <summary>The same decision, but new seats go by lot. Only ever a reference.</summary>
internal sealed record EnlargesByLot(OrganId Body, OrganId Target) : Power
{
    /// <summary>Seats added at a time.</summary>
    public Parameter Step { get; init; } = Enlarges.OneStep;

    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("the size stays"), new("new seats are filled as the others are")];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose, Wording, CarryOut), new RegularItem()];

    private void Propose(Situation now, MoveList moves)
    {
        if (Enlarges.Enlarged(now, this, Target, now[Step]) is > 0 and var seats)
            moves.Add(moves.By(By(Body), PersonId.None, Target.Index, seats));
    }

    private Phrase Wording(Situation now, in Move move) =>
        $"to enlarge {Target} from {now.SizeOf(Target)} to {(int)move.Position} seats and fill the new ones by lot";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Resize(Target, (int)move.Position, byLot: true);
}
