namespace Apparat.Vocabulary;

/// <summary>
/// Decides who becomes a member, and so who can vote. In the model, people ask to join every month. A meeting of the body admits all of them or
/// lets them wait, and new members tend to follow the person who moved to admit them.
/// </summary>
[Sentence(
    "{body} admits/admit {members}",
    Takes = [typeof(Threshold), typeof(Secret), typeof(Unless), typeof(Notice), typeof(OwnQuorum)],
    Wording = "{body} shall admit {members:plain}",
    Example = "Board admits Members by majority"
)]
internal sealed record Admits(OrganId Body, OrganId Members) : Power
{
    internal static readonly Parameter Asking = new(
        "applying",
        new LogNormal(0.01, 0.7),
        "share of members per month",
        "how many ask to become members",
        "weakly informed"
    )
    {
        Accrues = Accrual.Growth,
    };

    /// <summary>How many ask to join; at 0 nobody does.</summary>
    public Parameter Applying { get; init; } = Asking;

    /// <summary>Deference of those admitted; at 0 they lean as members do.</summary>
    public Parameter Deference { get; init; } =
        new(
            "deferring",
            new Beta(3, 3),
            "share of those admitted",
            "part of the new members who support the same faction leader as the person who had them admitted",
            "weakly informed"
        );

    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.IsCounted(Members) ? null : now.NobodyJoins(Members);

    public override ImmutableArray<Reference> References =>
        [new("anyone joins", new AdmitsAnyone(Body, Members) { Applying = Applying }), new("nobody is admitted")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Body, Members, Hold.Shape, Share, Decides: true),
            new AdmissionNorm(Body, Members),
            new MotionRight(Propose, Wording, CarryOut),
            new RegularItem(),
            new IdleWhen(HasNothingToDo),
            new RoutineWork(Work),
        ];

    private bool HasNothingToDo(Situation now) => now.Applicants(Members) <= 0;

    private void Work(Routine routine) => routine.Apply(Members, routine.Now[Applying]);

    private void Propose(Situation now, MoveList moves)
    {
        if (!HasNothingToDo(now))
            moves.Add(moves.By(By(Body), PersonId.None, Members.Index));
    }

    private Phrase Wording(Situation now, in Move move) => $"to admit all who have asked to join {Members}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Admit(Members, move.Sponsor, Deference);
}

/// <summary>Anyone who asks is a member. Only ever a reference.</summary>
internal sealed record AdmitsAnyone(OrganId Body, OrganId Members) : Power
{
    /// <summary>How many ask to join.</summary>
    public Parameter Applying { get; init; } = Admits.Asking;

    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("nobody is admitted"), new("a body decides who is")];

    public override IEnumerable<IEffect> Effects() => [new RegularItem(), new RoutineWork(Work)];

    private void Work(Routine routine) => routine.Join(Members, routine.Now[Applying]);
}
