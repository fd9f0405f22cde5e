namespace Apparat.Vocabulary;

/// <summary>Criticises a person officially. The person keeps every seat but loses reputation: the mildest sanction.</summary>
[Sentence(
    "{body} censures/censure {targets}",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Recusal)],
    Wording = "{body} may censure {targets}",
    Example = "Council censures Council"
)]
internal sealed record Censures(OrganId Body, ImmutableArray<OrganId> Targets) : Power
{
    private const double Standing = 0.25;

    /// <summary>Part of their esteem that the one censured loses, as by any other rung; at 0 nobody is censured.</summary>
    public Parameter Loss { get; init; } =
        new("censure", new Fixed(0.1), "share of esteem", "part of their reputation that censured people lose", "declared");

    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("sanction not available"), new("reproved in private")];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose, Wording, CarryOut), new IdleWhen(HasNothingToDo)];

    private bool HasNothingToDo(Situation now) => now[Loss] <= 0;

    private void Propose(Situation now, MoveList moves)
    {
        if (HasNothingToDo(now))
            return;
        foreach (var target in Targets)
        {
            foreach (var person in now.Contenders)
            {
                if (person != moves.Setter && now.IsActive(person) && now.Belongs(person, target))
                    moves.Add(moves.By(By(Body), person, target.Index, now[Loss], RemovalMotions.Bias, MoveKind.Removal));
            }
        }
    }

    private Phrase Wording(Situation now, in Move move) => $"to censure {move.Target}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Reprove(move.Target, Standing, move.Position);
}
