namespace Apparat.Vocabulary;

/// <summary>Sends expelled people who have not recanted to a place where their supporters cannot follow: the hardest sanction.</summary>
[Sentence(
    "{body} exiles/exile the expelled",
    Takes = [typeof(Threshold), typeof(Secret)],
    Wording = "{body} may banish those expelled",
    Example = "Council exiles the expelled"
)]
internal sealed record Exiles(OrganId Body) : Power
{
    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyExpelled;

    public override ImmutableArray<Reference> References => [new("sanction not available"), new("the expelled may come back")];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose, Wording, CarryOut), new IdleWhen(now => !AnyExpelled(now))];

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var person in now.Contenders)
        {
            if (now.StandingOf(person) == Standing.Expelled && !now.Recants(person))
                moves.Add(moves.By(By(Body), person, Body.Index, 0, RemovalMotions.Bias));
        }
    }

    private Phrase Wording(Situation now, in Move move) => $"to exile {move.Target}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Stand(move.Target, Standing.Exiled);

    internal static bool AnyExpelled(Situation now)
    {
        foreach (var person in now.Contenders)
        {
            if (now.StandingOf(person) == Standing.Expelled)
                return true;
        }
        return false;
    }
}
