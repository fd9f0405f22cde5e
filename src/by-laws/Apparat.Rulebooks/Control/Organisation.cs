namespace Apparat.Rulebooks;

/// <summary>A rulebook at definite sizes, as the search needs it. It keeps each body, decision and vote that it has worked out.</summary>
internal sealed class Organisation(Rulebook book, ControlFacts facts, CancellationToken cancel)
{
    public const int MostMembers = 100_000_000;
    public const int MostBodies = 24;
    public const int MostSeats = 10_000;
    public const int MostPowers = 200;

    private readonly Dictionary<string, SeatedBody> _bodies = [];
    private readonly Dictionary<string, ImmutableArray<DecisionPath>> _ways = [];
    private readonly Dictionary<(string, string, MeetingKind?), RouteVote> _votes = [];
    private readonly Dictionary<ChosenSeats, DecisionPath> _elections = [];
    private readonly Dictionary<ChosenSeats, ImmutableArray<DecisionPath>> _refills = [];
    private readonly Dictionary<ChosenSeats, SeatSchedule> _schedules = [];

    /// <summary>The decisions that count only if they can be taken at will.</summary>
    public static ImmutableArray<string> Discretionary { get; } =
    [RuleIds.Amend, RuleIds.Remove, RuleIds.Vacancy, RuleIds.Add, RuleIds.Admit, RuleIds.Expel];

    public Rulebook Book => book;

    public PowerWording Powers => field ??= new(book);

    public ControlFacts Facts => facts;

    public CancellationToken Cancel => cancel;

    /// <summary>Whether seats without a term are taken to come up too. That shows who would win them, but not when.</summary>
    public bool EndsEveryTerm { get; init; }

    public SeatedBody Board => this[BodyIds.Board];

    public SeatedBody Members => this[BodyIds.Members];

    public bool HasMembers => Members.IsMembers && (book.Find<BodyRow>(BodyIds.Members)?.Exists ?? Bodies.Contains(Members));

    public bool HasAnnualMeeting => book.Find<IntervalRow>(BodyIds.Members) is not { Length.Count: 0 };

    public Chain Chain =>
        field ??= new(book with { Rows = [.. facts.Seats.Select(size => new SizeRow(size.Key, size.Value, size.Value)), .. book.Rows] });

    /// <summary>The one person from whom a circle starts, or who appoints for life; null if there is none.</summary>
    public SeatedBody? Entrenched => Chain.IsWarning && this[Chain.Proof!.Start[0]] is { IsOnePerson: true } person ? person : null;

    /// <summary>The board, and every body that has a say on its seats, even through others.</summary>
    public IReadOnlyList<SeatedBody> Bodies =>
        field ??= Behind([
                .. Board.Classes.SelectMany(DecisionsOn),
                .. Discretionary.SelectMany(id => Ways(id)),
                .. Ways(RuleIds.Call).Where(way => way.Body.IsMembers),
            ])
            .Prepend(Board)
            .Distinct()
            .ToList();

    /// <summary>The seats on which a body has a vote, if only to confirm, to nominate or to remove.</summary>
    public ILookup<SeatedBody, ChosenSeats> SeatsVotedOnBy =>
        field ??= Bodies
            .SelectMany(body => body.Classes)
            .SelectMany(seats => DecisionsOn(seats).SelectMany(decision => decision.Votes), (seats, vote) => (vote.Body, Seats: seats))
            .Distinct()
            .ToLookup(one => one.Body, one => one.Seats);

    /// <summary>The row by which anybody can join and nobody can refuse them, if there is one.</summary>
    public PowerRow? OpenDoor =>
        book.Powers(RuleIds.Admit)
            .FirstOrDefault(power => power.Key.Body == BodyIds.Automatic && IsUsable(power) && !book.LimitsOf(power).Consents.Any());

    public SeatedBody this[string id] => _bodies.TryGetValue(id, out var known) ? known : _bodies[id] = new(id, book, facts);

    /// <exception cref="ByLawException">It is past a limit of the search.</exception>
    public void EnsureWithinLimits()
    {
        Ensure(facts.Roll, MostMembers, "members");
        Ensure(book.Rows.OfType<PowerRow>().Count(), MostPowers, "powers");
        Ensure(Bodies.Count, MostBodies, "bodies with a say on the board");
        Ensure(Bodies.Where(body => !body.IsMembers).Max(body => body.Size), MostSeats, "seats in one body");

        static void Ensure(int number, int most, string what)
        {
            if (number > most)
                throw new ByLawException(
                    Invariant($"Apparat works out control for up to {most:N0} {what}, and here there are {number:N0}. Check that figure.")
                );
        }
    }

    /// <summary>The ways to a decision that some body can use at will.</summary>
    public ImmutableArray<DecisionPath> Ways(string id) =>
        _ways.TryGetValue(id, out var known)
            ? known
            : _ways[id] = [
                .. book.Powers(id)
                    .Where(power => power.Key.Body != BodyIds.Automatic && IsUsable(power))
                    .Select(power => new DecisionPath(this, power)),
            ];

    public bool IsUsable(PowerRow power) => !MustBeFree(power) || book.LimitsOf(power).IsAtWill;

    /// <summary>The ways to empty some seats at will.</summary>
    public IEnumerable<DecisionPath> RemovalsFrom(ChosenSeats seats) =>
        Ways(RuleIds.On(RuleIds.Remove, seats.Body.Id)).Where(way => way.Covers(seats));

    public SeatSchedule ScheduleOf(ChosenSeats seats) =>
        _schedules.TryGetValue(seats, out var known) ? known : _schedules[seats] = new(seats, this);

    /// <summary>How some seats are ordinarily filled.</summary>
    public DecisionPath ElectionOf(ChosenSeats seats)
    {
        if (_elections.TryGetValue(seats, out var known))
            return known;
        var id = RuleIds.On(RuleIds.Elect, seats.Body.Id);
        var power = book.Powers(id).FirstOrDefault(one => one.Key.Body == seats.Chooser) ?? new(new(seats.Chooser, id));
        return _elections[seats] = new(this, power with { Sources = seats.Sources }, seats);
    }

    /// <summary>The ways to fill a vacancy in some seats. Without one their chooser fills it, unless a row limits just that.</summary>
    public ImmutableArray<DecisionPath> RefillsOf(ChosenSeats seats)
    {
        if (_refills.TryGetValue(seats, out var known))
            return known;
        var ways = book.Powers(RuleIds.On(RuleIds.Vacancy, seats.Body.Id))
            .Select(power => new DecisionPath(this, power, seats))
            .Where(way => way.Covers(seats))
            .ToList();
        return _refills[seats] = ways.Exists(way => IsUsable(way.Power) || way.Body.Id == seats.Chooser)
            ? [.. ways.Where(way => IsUsable(way.Power) && way.Body.Id != BodyIds.Automatic)]
            : [ElectionOf(seats)];
    }

    /// <summary>All decisions by which some seats can change hands.</summary>
    public IEnumerable<DecisionPath> DecisionsOn(ChosenSeats seats) =>
        RemovalsFrom(seats).ToList() is [_, ..] removals ? [ElectionOf(seats), .. removals, .. RefillsOf(seats)] : [ElectionOf(seats)];

    /// <summary>The bodies that vote on some decisions, those that fill their seats, and so on. The chain ends at the board.</summary>
    public List<SeatedBody> Behind(IEnumerable<DecisionPath> decisions)
    {
        var bodies = VotersOn(decisions).ToList();
        for (var at = 0; at < bodies.Count; at++)
        {
            if (!bodies[at].IsBoard)
                bodies.AddRange(VotersOn(bodies[at].Classes.SelectMany(DecisionsOn)).Except(bodies).ToList());
        }
        return bodies;

        static IEnumerable<SeatedBody> VotersOn(IEnumerable<DecisionPath> some) =>
            some.SelectMany(one => one.Votes).Select(vote => vote.Body).Distinct();
    }

    /// <summary>A decision without a majority of its own takes that of an ordinary motion.</summary>
    public RouteVote VoteOf(string body, string decision, MeetingKind? kind = null)
    {
        if (_votes.TryGetValue((body, decision, kind), out var known))
            return known;
        var meeting = book.Meeting(body, kind);
        var majority = meeting.Find(decision) is { Part: MeetingRuleKind.Majority, HasFigure: true } own
            ? own
            : meeting.Find(RuleIds.Ordinary)!;
        var rows = meeting.Complete(majority with { Key = new(body, decision) }) with { Majority = majority };
        return _votes[(body, decision, kind)] = new(this[body], meeting, rows);
    }

    /// <summary>The signatures by which members force a meeting or put up a candidate.</summary>
    public RouteVote PetitionFor(PowerRow power)
    {
        var meeting = book.Meeting(BodyIds.Members, power.Id == RuleIds.Call ? MeetingKind.Special : null);
        var request = meeting.Find(RuleIds.RequestOf(power.Way)) ?? (power.Id == RuleIds.Call ? meeting.Request : null);
        return new(Members, meeting, meeting.FindDecision(RuleIds.Ordinary)! with { Request = request }) { IsPetition = true };
    }

    /// <summary>"the Committee". A meeting of the members is "the members".</summary>
    public string The(string body) => this[body].IsMembers ? "the members" : new LinkWording(book).The(body);

    /// <summary>"fills" for a committee, "fill" for trustees.</summary>
    public string VerbOf(string body, string verb) => new LinkWording(book).Verb(body, verb);

    // On whichever body it acts.
    private static bool MustBeFree(PowerRow power) =>
        power.Id.Split('-')[0] is var decision && (decision == RuleIds.Vet || Discretionary.Contains(decision));
}
