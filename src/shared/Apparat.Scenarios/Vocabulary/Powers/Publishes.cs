namespace Apparat.Vocabulary;

/// <summary>Publishes what the branches read. Month by month, the members move towards the publisher's faction leader.</summary>
[Sentence(
    "{office} publishes/publish for {targets}",
    Wording = "{office} shall edit what is published for {targets}",
    Example = "Secretariat publishes for Branch Secretaries"
)]
internal sealed record Publishes(OrganId Office, ImmutableArray<OrganId> Targets) : Power
{
    internal static readonly Parameter Eta = new(
        "eta",
        new LogNormal(0.02, 0.5),
        "per month",
        "how fast members' leanings follow what they read",
        "weakly informed"
    )
    {
        Accrues = Accrual.Share,
    };

    /// <summary>How fast leanings follow the press; 0 leaves them where they are.</summary>
    public Parameter Rate { get; init; } = Eta;

    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) =>
        now.NobodyActs(Office)
        ?? (
            Targets.Any(t => now.Charter[t].LeadsBranches) ? null : $"{now.Name(Targets[0])} leads no branches whose members could read it"
        );

    public override ImmutableArray<Reference> References =>
        [new("equal room for all contenders", new OpenPress(Office, Targets)), new("silence")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Targets.Select(t => new Influence(Office, t, Hold.Press, Share, Decides: false)),
            new IdleWhen(now => now[Rate] <= 0),
            new RoutineWork(Work, IsSlow: true),
        ];

    private void Work(Routine routine)
    {
        foreach (var target in Targets)
            routine.Publish(Office, target, routine.Now[Rate]);
    }
}

/// <summary>A press that gives every contender equal room. Only ever a reference.</summary>
internal sealed record OpenPress(OrganId Office, ImmutableArray<OrganId> Targets) : Power
{
    /// <summary>How fast leanings follow the press.</summary>
    public Parameter Rate { get; init; } = Publishes.Eta;

    public override OrganId Holder => Office;

    public override ImmutableArray<Reference> References => [new("silence"), new("one paper a contender")];

    public override IEnumerable<IEffect> Effects() => [new RoutineWork(Work, IsSlow: true)];

    private void Work(Routine routine)
    {
        foreach (var target in Targets)
            routine.PublishForAll(target, routine.Now[Rate]);
    }
}
