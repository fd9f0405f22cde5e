namespace Apparat.Vocabulary;

/// <summary>Takes in new members every month. They tend to follow the faction leader whom the leader of their branch supports.</summary>
[Sentence("{office} enrols/enrol members", Wording = "{office} shall admit members", Example = "Secretariat enrols members")]
internal sealed record Enrols(OrganId Office) : Power
{
    internal static readonly Parameter Omega = new(
        "omega",
        new Beta(3, 3),
        "share of recruits",
        "part of the recruits who lean as the leader of their branch does",
        "weakly informed"
    );

    /// <summary>Growth of the membership; 0 leaves it as it is.</summary>
    public Parameter Growth { get; init; } =
        new(
            "growth",
            new LogNormal(0.01, 0.7),
            "share of members per month",
            "how fast the membership grows by enrolment",
            "weakly informed"
        )
        {
            Accrues = Accrual.Growth,
        };

    /// <summary>Deference of recruits; at 0 they lean as members do.</summary>
    public Parameter Deference { get; init; } = Omega;

    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoBranches;

    public override ImmutableArray<Reference> References =>
        [new("nobody is enrolled"), new("recruits lean as members do", new EnrolsEvenly(Office) { Growth = Growth })];

    public override IEnumerable<IEffect> Effects() => [new IdleWhen(now => now[Growth] <= 0), new RoutineWork(Work, IsSlow: true)];

    private void Work(Routine routine) => routine.Enrol(Office, routine.Now[Growth], routine.Now[Deference]);
}

/// <summary>The membership grows, and recruits lean as members do. Only ever a reference.</summary>
internal sealed record EnrolsEvenly(OrganId Office) : Power
{
    /// <summary>Growth of the membership.</summary>
    public Parameter Growth { get; init; } = new Enrols(default).Growth;

    public override OrganId Holder => Office;

    public override ImmutableArray<Reference> References => [new("nobody is enrolled"), new("members join at their own wish")];

    public override IEnumerable<IEffect> Effects() => [new RoutineWork(Work, IsSlow: true)];

    private void Work(Routine routine) => routine.Enrol(Office, routine.Now[Growth], 0);
}
