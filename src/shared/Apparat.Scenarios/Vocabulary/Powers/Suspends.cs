namespace Apparat.Vocabulary;

/// <summary>Takes away a member's rights for some time. The person keeps every seat but cannot vote or act.</summary>
[Sentence(
    "{body} suspends/suspend {targets:any}",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Cause), typeof(Notice), typeof(Lasting), typeof(OwnQuorum), typeof(Recusal)],
    Wording = "{body} may suspend {targets:any}",
    Example = "Board suspends Members by two thirds, for at most 6 months"
)]
internal sealed record Suspends(OrganId Body, ImmutableArray<OrganId> Targets) : Power
{
    public override OrganId Holder => Body;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.Parts(Targets) }];

    public override ImmutableArray<Reference> References => [new("nobody is suspended"), new("suspended only by those who chose")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Body, t, Hold.Remove, Share, Decides: true)), new MotionRight(Propose, Wording, CarryOut)];

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var target in Targets)
            RemovalMotions.Offer(now, moves, By(Body), target, ofMembership: true);
    }

    private Phrase Wording(Situation now, in Move move) => $"to suspend {move.Struck}";

    private void CarryOut(in Move move, WorldEdit edit)
    {
        var length = TailOf<Lasting>() is { } lasting && edit.Now.Decides(lasting) ? lasting.Length : (Period?)null;
        foreach (var person in (ReadOnlySpan<PersonId>)[move.Target, move.Second, move.Third])
        {
            if (!person.IsNone && edit.Now.IsActive(person))
                edit.Suspend(person, length);
        }
    }
}
