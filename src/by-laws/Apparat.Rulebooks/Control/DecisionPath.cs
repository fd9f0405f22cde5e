namespace Apparat.Rulebooks;

/// <summary>One way to a decision, with every vote that it takes.</summary>
internal sealed class DecisionPath
{
    private readonly Organisation _organisation;
    private readonly string _way;
    private readonly Dictionary<MeetingKind, RouteVote> _votes = [];

    /// <param name="organisation">Whose it is.</param>
    /// <param name="power">Its row.</param>
    /// <param name="seats">The seats that it fills, if any.</param>
    public DecisionPath(Organisation organisation, PowerRow power, ChosenSeats? seats = null)
    {
        (_organisation, _way, Power, Body) = (organisation, power.Way, power, organisation[power.Key.Body]);
        var needs = organisation.Book.LimitsOf(power).Consents;
        var consents = needs.Select(one => one.Bodies.Select(body => organisation.VoteOf(body, RuleIds.ConsentTo(power.Id))).ToArray());
        RouteVote[][] confirmation =
            seats?.Group.Consent is { } confirmer && seats.Chooser == Body.Id
                ?
                [
                    [organisation.VoteOf(confirmer.Id, RuleIds.Ordinary)],
                ]
                : [];
        if (seats is not null && (Body.IsMembers || seats.Chooser == Body.Id))
            Ballot = new BallotAccess(organisation, seats, Body);
        Consents =
        [
            .. consents,
            .. confirmation,
            .. Vettings.Select(RouteVote[] (vetting) => [vetting.At(vetting.Occasions.FirstOrDefault(MeetingKind.Special))]),
        ];
        Branches = Body.IsMembers ? seats?.Branches : null;
        NeedsMeeting = !Body.IsMembers || (Branches is null && Find<OccasionRow>() is not { NeedsMeeting: false });
        Meetings = Math.Max(1, Find<RepeatRow>()?.Meetings ?? 1);
        Occasions = Find<OccasionRow>()?.Kinds ?? [];
        Scope = Find<ScopeRow>()?.Choosers ?? [];
    }

    public PowerRow Power { get; }

    public SeatedBody Body { get; }

    /// <summary>Of each set, one vote must be carried too.</summary>
    public ImmutableArray<RouteVote[]> Consents { get; }

    /// <summary>The ways onto its ballot, of which one is needed; empty if anybody may stand.</summary>
    public ImmutableArray<DecisionPath> Nominations => Ballot?.Nominations ?? [];

    /// <summary>The powers to bar any of its candidates. Each is among its consents.</summary>
    public ImmutableArray<DecisionPath> Vettings => Ballot?.Vettings ?? [];

    /// <summary>The bodies that can overturn it on appeal.</summary>
    public IEnumerable<SeatedBody> Courts =>
        from appeal in _organisation.Book.LimitsOf(Power).Appeals
        where appeal.Key.Body != BodyIds.Automatic
        select _organisation[appeal.Key.Body];

    /// <summary>Null unless each branch of the members takes it by itself.</summary>
    public BranchSeats? Branches { get; }

    /// <summary>False where the members decide by ballot, by petition or in their branches.</summary>
    public bool NeedsMeeting { get; }

    /// <summary>At how many meetings it must pass.</summary>
    public int Meetings { get; }

    /// <summary>The only kinds of meeting that may take it; empty if all may.</summary>
    public ImmutableArray<MeetingKind> Occasions { get; }

    /// <summary>Its vote at a meeting that is called for it.</summary>
    public RouteVote Vote => At(MeetingKind.Special);

    /// <summary>Every vote that can bear on it.</summary>
    public IEnumerable<RouteVote> Votes =>
        [Vote, At(MeetingKind.Annual), .. Consents.SelectMany(any => any), .. Nominations.Concat(Vettings).SelectMany(way => way.Votes)];

    private ImmutableArray<string> Scope { get; }

    private BallotAccess? Ballot { get; }

    private bool IsRequest =>
        Body.IsMembers && (Power.Id == RuleIds.Call || Power.Id.StartsWith(RuleIds.Nominate, StringComparison.Ordinal));

    public bool Covers(ChosenSeats seats) => Scope.IsEmpty || Scope.Contains(seats.Chooser);

    public RouteVote At(MeetingKind kind) =>
        _votes.TryGetValue(kind, out var known)
            ? known
            : _votes[kind] =
                IsRequest ? _organisation.PetitionFor(Power)
                : NeedsMeeting ? _organisation.VoteOf(Body.Id, _way, kind)
                : _organisation.VoteOf(Body.Id, _way, kind).WithoutMeeting();

    public T? Find<T>()
        where T : WayRow => _organisation.Book.Find<T>(Power);
}
