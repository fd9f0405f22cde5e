namespace Apparat.Simulation;

/// <summary>All that the engine knows of a sentence: its effects, read once and sorted by kind, so that a turn searches for nothing.</summary>
internal class RuleEffects
{
    private readonly Stated<IEffect>[] _all;

    protected RuleEffects(Rule rule)
    {
        _all = [.. rule.AllEffects()];
        Pools = All<CandidatePool>();
        Silences = All<SilenceMeans>();
        VoteShapes = All<VoteShape>();
        Quorums = All<MatterQuorumNorm>();
        Lots = All<LotBetweenEquals>();
    }

    public Stated<CandidatePool>[] Pools { get; }

    public Stated<SilenceMeans>[] Silences { get; }

    public Stated<VoteShape>[] VoteShapes { get; }

    public Stated<MatterQuorumNorm>[] Quorums { get; }
    public Stated<LotBetweenEquals>[] Lots { get; }

    public static RuleEffects Of(Rule rule) =>
        rule switch
        {
            SelectionRule selection => new SelectionEffects(selection),
            Power power => new PowerEffects(power),
            _ => new RuleEffects(rule),
        };

    /// <summary>The effects of one kind, those of qualifiers included. It allocates: ask before the first run.</summary>
    public Stated<TEffect>[] All<TEffect>()
        where TEffect : IEffect
    {
        List<Stated<TEffect>> found = [];
        foreach (var (effect, by) in _all)
        {
            if (effect is TEffect wanted)
                found.Add(new(wanted, by));
        }

        return [.. found];
    }

    /// <summary>The same without those of qualifiers.</summary>
    public IEnumerable<TEffect> Own<TEffect>()
        where TEffect : IEffect => _all.Where(s => s.By is Rule).Select(s => s.Effect).OfType<TEffect>();

    /// <summary>The rule's first effect of a kind that concerns a body; null if it has none.</summary>
    public TEffect? About<TEffect>(int organ, Func<TEffect, OrganId> organOf)
        where TEffect : class, IEffect
    {
        foreach (var (effect, _) in _all)
        {
            if (effect is TEffect wanted && organOf(wanted).Index == organ)
                return wanted;
        }

        return null;
    }

    /// <summary>How a body decides if every qualifier is followed.</summary>
    public Decision By(OrganId body)
    {
        var decision = new Decision(body, Majority.Simple, Open: true);
        foreach (var (shape, _) in VoteShapes)
            decision = shape.Apply(decision);
        return decision;
    }

    protected TEffect? First<TEffect>()
        where TEffect : class, IEffect => Own<TEffect>().FirstOrDefault();
}

/// <summary>The effects of a sentence that fills seats.</summary>
internal sealed class SelectionEffects : RuleEffects
{
    public SelectionEffects(SelectionRule rule)
        : base(rule)
    {
        (Fills, Electors, ConfirmsSitting, OnlyVacancies) = (rule.Fills, rule.Electors, rule.ConfirmsSitting, rule.OnlyVacancies);
        Filling = First<SeatFilling>();
        Choice = First<SeatChoice>();
        Nominations = Array.FindAll(All<SeatChoice>(), s => s.By is Tail);
        Checks = All<SeatCheck>();
        Caps = All<SeatCap>();
        Delays = All<DelayNorm>();
        Batches = All<BatchNorm>();
        TopUps = All<TopUpNorm>();
        Successions = All<SuccessionNorm>();
        Counts = All<BallotCount>();
        Interims = All<InterimTenure>();
    }

    public ImmutableArray<OrganId> Fills { get; }

    public OrganId? Electors { get; }

    public bool ConfirmsSitting { get; }

    public bool OnlyVacancies { get; }

    public SeatFilling? Filling { get; }

    public SeatChoice? Choice { get; }

    public Stated<SeatChoice>[] Nominations { get; }

    public Stated<SeatCheck>[] Checks { get; }

    public Stated<SeatCap>[] Caps { get; }

    public Stated<DelayNorm>[] Delays { get; }
    public Stated<BatchNorm>[] Batches { get; }
    public Stated<TopUpNorm>[] TopUps { get; }
    public Stated<SuccessionNorm>[] Successions { get; }
    public Stated<BallotCount>[] Counts { get; }

    public Stated<InterimTenure>[] Interims { get; }
}

/// <summary>The effects of a sentence that gives a power.</summary>
internal sealed class PowerEffects : RuleEffects
{
    private static readonly MotionRight NoMotion = new(Propose: null, MotionRight.ByClause, (in _, _) => { });

    private readonly IdleWhen? _idle;

    public PowerEffects(Power power)
        : base(power)
    {
        Holder = power.Holder;
        Motion = First<MotionRight>() ?? NoMotion;
        IsRegular = First<RegularItem>() is not null;
        _idle = First<IdleWhen>();
        Notices = All<NoticePeriod>();
        Recusals = All<RecusalNorm>();
        ReferendumPetitions = All<ReferendumPetitionNorm>();
        Consents = All<MotionConsent>();
        Due = First<DueWhen>();
        Default = First<DefaultOutcome>();
        Routine = First<RoutineWork>();
        Bias = First<VoteBias>();
        Agenda = First<AgendaControl>();
        Deadline = First<VoteDeadline>();
        Deputy = First<DeputyFor>();
    }

    public OrganId Holder { get; }

    public MotionRight Motion { get; }

    public bool IsRegular { get; }

    public Stated<NoticePeriod>[] Notices { get; }

    public Stated<RecusalNorm>[] Recusals { get; }
    public Stated<ReferendumPetitionNorm>[] ReferendumPetitions { get; }
    public Stated<MotionConsent>[] Consents { get; }

    public DueWhen? Due { get; }

    public DefaultOutcome? Default { get; }

    public RoutineWork? Routine { get; }

    public VoteBias? Bias { get; }

    public AgendaControl? Agenda { get; }

    public VoteDeadline? Deadline { get; }

    public DeputyFor? Deputy { get; }

    public bool IsIdle(Situation now) => _idle?.Holds(now) ?? false;

    public bool IsDue(Situation now) => Due?.Holds(now) ?? false;
}
