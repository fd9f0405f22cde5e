namespace Apparat.Vocabulary;

/// <summary>
/// Takes back expelled people who give up their opposition. They lose part of their reputation, their positions and their supporters.
/// </summary>
[Sentence(
    "{body} readmits/readmit those who recant",
    Takes = [typeof(Threshold), typeof(Secret)],
    Wording = "{body} may readmit those expelled who recant",
    Example = "Auditors readmit those who recant"
)]
internal sealed record Readmits(OrganId Body) : Power
{
    /// <summary>How often someone expelled offers to recant; at 0 never.</summary>
    public Parameter Rate { get; init; } =
        new("recanting", new LogNormal(0.1, 0.7), "probability a month", "how often someone expelled offers to recant", "weakly informed")
        {
            Accrues = Accrual.Share,
        };

    /// <summary>What they give up of their esteem, their positions and their following.</summary>
    public Parameter Terms { get; init; } =
        new("terms", new Beta(3, 3), "share", "what someone readmitted gives up of esteem, positions and following", "weakly informed");

    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyExpelled;

    public override ImmutableArray<Reference> References => [new("expulsion is for good"), new("the expelled come back without terms")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new MotionRight(Propose, Wording, CarryOut),
            new IdleWhen(now => now[Rate] <= 0 || !Exiles.AnyExpelled(now)),
            new RoutineWork(Work),
        ];

    private void Work(Routine routine) => routine.Recant(routine.Now[Rate]);

    private void Propose(Situation now, MoveList moves)
    {
        foreach (var person in now.Contenders)
        {
            if (now.StandingOf(person) == Standing.Expelled && now.Recants(person))
                moves.Add(moves.By(By(Body), person, Body.Index, now[Terms]));
        }
    }

    private Phrase Wording(Situation now, in Move move) => $"to readmit {move.Target}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Readmit(move.Target, move.Position);
}
