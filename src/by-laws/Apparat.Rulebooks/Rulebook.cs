using System.Text.Json.Serialization;

namespace Apparat.Rulebooks;

/// <summary>All that is known of some by-laws. It holds only values, and no command needs the document beside it to count.</summary>
/// <param name="Rows">The bodies, their seats and their powers.</param>
/// <param name="Meetings">The quorums, majorities and deadlines of each body, at each kind of meeting.</param>
internal sealed record Rulebook(ImmutableArray<Row> Rows, ImmutableArray<ResolvedMeetingRules> Meetings)
{
    private static readonly MeetingKind?[] Cases =
    [
        null,
        MeetingKind.Annual,
        MeetingKind.Special,
        MeetingKind.Regular,
        MeetingKind.Adjourned,
    ];

    private Lazy<RuleRow[]> LazyUnlisted { get; init; } = new([]);

    private Lazy<ProcedureRow[]> LazyProcedures { get; init; } = new([]);

    /// <summary>That of the document.</summary>
    public string Title { get; init; } = "";

    /// <summary>Whether a language model's reply has taken the place of the built-in reader.</summary>
    public bool IsReadByModel { get; init; }

    /// <summary>Whether all of that reply could be used, and the model has seen every sentence.</summary>
    public bool IsComplete { get; init; }

    /// <summary>What the built-in reader finds around the clauses of the powers that take a vote.</summary>
    public ImmutableArray<ProcedureRow> Procedures => [.. LazyProcedures.Value];

    /// <summary>Each figure of the document as a rule of its own. No meeting lists these, but a question or a form can choose one.</summary>
    public ImmutableArray<RuleRow> Unlisted
    {
        get => [.. LazyUnlisted.Value];
        init => LazyUnlisted = new([.. value]);
    }

    [JsonIgnore]
    public IEnumerable<BodyRow> Bodies => Rows.OfType<BodyRow>().Where(body => body.Exists).DistinctBy(body => body.Id);

    /// <summary>The ids of the bodies that a menu may offer.</summary>
    [JsonIgnore]
    public IEnumerable<string> BodiesSetUp =>
        new[] { BodyIds.Members, BodyIds.Board }.Union(
            Bodies.Where(body => body.IsConfirmed || !body.Sources.IsEmpty).Select(body => body.Id)
        );

    /// <summary>The conference of delegates that meets where other rules have a general meeting, if any.</summary>
    [JsonIgnore]
    public BodyRow? Conference => Rows.OfType<BodyRow>().FirstOrDefault(body => body.HoldsGeneralMeeting);

    /// <summary>Puts what a person has confirmed in place of what was read.</summary>
    public static Rulebook Merge(IReadOnlyList<Row> read, IReadOnlyList<Row> confirmed)
    {
        confirmed = [.. confirmed.Select(row => row is SeatRow { Sources: [] } seats ? Overruling(seats, read) : row)];
        var powers = new PowerMerger([.. read], confirmed);
        var meetings =
            from body in new[] { BodyIds.Members, BodyIds.Board }.Union(
                read.Concat(confirmed).OfType<RuleRow>().Select(row => row.Key.Body)
            )
            let merger = new MeetingMerger(body, RulesOf(body, read.Where(row => !powers.IsOfStruckPower(row))), RulesOf(body, confirmed))
            from kind in Cases
            where kind is null || body == BodyIds.Members || read.Any(row => row.Key.Body == body && row.Key.Case == kind)
            let meeting = merger.At(kind)
            select meeting with
            {
                Rows = [.. meeting.Rows.Select(powers.WithConfirmedConsent)],
            };
        return WayConditions.AddTo(new([.. powers.Merge()], [.. meetings]));
    }

    /// <summary>The same with the rows that few commands use. They are read and merged when they are first asked for.</summary>
    public Rulebook With(DeferredRows rows) =>
        this with
        {
            LazyUnlisted = new(() => [.. rows.Unlisted().Where(rule => !IsReplaced(rule)).Select(Gate.Admit)]),
            LazyProcedures = new(() => [.. rows.Procedures(this).Select(draft => new ProcedureMerger(this, draft).Merge())]),
        };

    /// <summary>What holds when a body meets. With null, no kind of meeting is named.</summary>
    public ResolvedMeetingRules Meeting(string body, MeetingKind? kind = null)
    {
        var own = OwnMeeting(body, kind);
        if (StandInFor(body) is { } other)
            own = Meeting(other, kind)
                .Rows.Where(row => IsStated(row) && !IsStated(own.Find(row.Id)) && (other != BodyIds.Board || FitsAnySize(row)))
                .Aggregate(own, (rules, row) => rules.With(row));
        return own with
        {
            Title = Title,
            Conference = Conference is { } conference && (body == conference.Id || IsHeldBy(conference, own)) ? conference.Name : null,
            UnlistedOfAllBodies = LazyUnlisted,
            Proxies = Find<ProxyRow>(body),
            Entrenchment = Find<EntrenchmentRow>(BodyIds.Members),
            Delivery = Find<DeliveryRow>(body) ?? Find<DeliveryRow>(BodyIds.Members),
            Month = own.Kind == MeetingKind.Annual ? Find<MonthRow>(body) : null,
        };
    }

    public T? Find<T>(string body)
        where T : Row => Rows.OfType<T>().FirstOrDefault(row => row.Key.Body == body);

    /// <summary>What is known of one way to a decision; null if nothing is.</summary>
    public T? Find<T>(PowerRow power)
        where T : WayRow => Rows.OfType<T>().FirstOrDefault(row => row.Body == power.Key.Body && row.Way == power.Way);

    /// <summary>The id of the body whose rules hold where this one has none: a conference for the members, any committee for one, or the board for all committees.</summary>
    public string? StandInFor(string body) =>
        body == BodyIds.Members ? Conference?.Id
        : body != BodyIds.Committee && Rows.Any(row => row is BodyRow { IsCommittee: true } && row.Id == body) ? BodyIds.Committee
        : Find<BodyRow>(body) is { FollowsBoard: true } ? BodyIds.Board
        : null;

    /// <summary>Each way to a decision, by any body.</summary>
    public IEnumerable<PowerRow> Powers(string decision) => Rows.OfType<PowerRow>().Where(power => power.Id == decision);

    /// <summary>Whether a person has said that a body lacks a power, or has named its holders without that body.</summary>
    public bool Denies(RuleKey power)
    {
        var said = Rows.Where(row => row is (PowerRow or GapRow) and { IsConfirmed: true } && row.Id == power.Id);
        var isAnswered = said.Any(row => row.Key == power || !RuleIds.IsAskedOfEachBody(power.Id));
        return isAnswered && !Powers(power.Id).Any(held => held.Key == power);
    }

    /// <summary>The power that is used by a majority; null if its body lacks that power.</summary>
    /// <remarks>No row says who takes a decision such as the budget, so there the majority stands in for one. It never does for an expulsion.</remarks>
    public PowerRow? PowerBehind(string body, RuleRow majority) =>
        Rows.OfType<PowerRow>().FirstOrDefault(power => (power.Key.Body, power.Way) == (body, majority.Id))
        ?? (
            majority.Id == RuleIds.Expel || Denies(new(body, majority.Id))
                ? null
                : new(new(body, majority.Id))
                {
                    Title = majority.Title,
                    Sources = majority.Sources,
                    Certainty = majority.Certainty,
                }
        );

    public RowLimits LimitsOf(Row row) => new(row, this);

    /// <summary>Null unless the built-in reader has found the steps of this power.</summary>
    public ProcedureRow? ProcedureOf(Row power) => power is PowerRow ? Procedures.FirstOrDefault(one => one.Power.Key == power.Key) : null;

    /// <summary>The ids of the decisions whose meaning Apparat knows, with those that act on each body.</summary>
    [JsonIgnore]
    public IEnumerable<string> KnownDecisions =>
        RuleIds.KnownDecisions.Union(Bodies.SelectMany(_ => RuleIds.OnBodies, (body, decision) => RuleIds.On(decision, body.Id)));

    /// <summary>The first period of a body, until somebody says that it is over.</summary>
    public FirstPeriodRow? FirstPeriodOf(string body) =>
        Find<HandoverRow>(body) is { HasHappened: true } ? null : Find<FirstPeriodRow>(body);

    /// <summary>A row on the terms of a body, unless it was read where its seats are given to others after a first period that still runs.</summary>
    public T? InForce<T>(string body)
        where T : Row
    {
        var later = FirstPeriodOf(body) is null ? null : Find<SeatRow>(body);
        return Find<T>(body) is { } row && (row.IsGiven || later?.Sources.Intersect(row.Sources).Any() != true) ? row : null;
    }

    /// <summary>The row on the seats of a body that holds today, if it has one.</summary>
    public SeatRow? StatedSeatsOf(string body) => FirstPeriodOf(body)?.Seats ?? Find<SeatRow>(body);

    /// <summary>Who fills the seats of a body today; null if nothing says so. Without a row on seats, those who elect it do.</summary>
    public SeatRow? SeatsOf(string body)
    {
        if (StatedSeatsOf(body) is { } seats)
            return seats;
        var elections = Powers(RuleIds.On(RuleIds.Elect, body)).DistinctBy(power => power.Key).ToList();
        var amount = elections is [_] ? SeatCountQualifier.Rest : SeatCountQualifier.Some;
        return elections is []
            ? null
            : new(body, [.. elections.Select(power => new SeatGroup(ChooserOf(power.Key.Body), amount))])
            {
                Sources = [.. elections.SelectMany(power => power.Sources).Distinct()],
                Certainty = elections.Min(power => power.IsGiven ? power.Certainty : Certainty.PleaseCheck),
            };
    }

    /// <summary>Whether a body is the ordinary members or voters. A general meeting whose seats others fill is not.</summary>
    public bool IsElectorate(string body) =>
        body != BodyIds.Board
        && (
            Find<ElectorateRow>(body)?.IsElectorate ?? (body == BodyIds.Members && (SeatsOf(body)?.Choosers ?? []).All(by => by.Id == body))
        );

    /// <summary>Whether a guessed body has no rule, and has the noun of another, as in "a scheduled Senate meeting". Many are committees.</summary>
    public bool IsOtherNameOfABody(BodyRow body)
    {
        var noun = body.Name.Split(' ')[^1];
        return body is { IsDraft: true }
            && !noun.Equals(BodyIds.Committee, StringComparison.OrdinalIgnoreCase)
            && !HasRule(body)
            && Bodies.Any(other => other.Name.Split(' ')[^1] == noun && HasRule(other));

        bool HasRule(BodyRow one) =>
            Rows.Any(row => row is not (BodyRow or UnreadRow) && row.Key.Body == one.Id) || Meetings.Any(meeting => meeting.Body == one.Id);
    }

    public bool IsOnePerson(string body) => RoleOf(body) is BodyIds.Chair or BodyIds.Officer || Find<SizeRow>(body) is { Most: 1 };

    /// <summary>The same, or somebody outside the rules with the title of a person.</summary>
    public bool IsPerson(string body) => IsOnePerson(body) || (Find<BodyRow>(body) is { IsPerson: true } && Find<SizeRow>(body) is null);

    public string RoleOf(string body) => Find<BodyRow>(body)?.Role ?? body;

    public SeatChooser ChooserOf(string body) => new(RoleOf(body), NameOf(body)) { Id = body };

    public string NameOf(string body) => Find<BodyRow>(body)?.Name ?? Writing.Capital(body.Replace('-', ' '));

    private static SeatRow Overruling(SeatRow seats, IReadOnlyList<Row> read) =>
        seats with
        {
            Overruled = read.OfType<SeatRow>().FirstOrDefault(row => row.Body == seats.Body) is { } old
                ? old.Sources.FirstOrDefault() ?? old.Overruled
                : null,
        };

    // Rules may have both a conference and a meeting of all members.
    private static bool IsHeldBy(BodyRow conference, ResolvedMeetingRules meeting) =>
        Array.FindAll([meeting.Notice, meeting.Quorum], rule => !rule.Sources.IsEmpty) is [_, ..] stated
        && Array.TrueForAll(stated, rule => rule.Key.Body == conference.Id);

    // A committee has neither the board's number of seats nor its powers.
    private static bool FitsAnySize(RuleRow rule) =>
        rule is { Id: RuleIds.Quorum or RuleIds.Ordinary, Readings: [_, ..] }
        && rule.Readings.SelectMany(reading => reading.Tests).All(test => test.Required is { Amount.IsShare: true, OrNumber: null });

    private static bool IsStated(RuleRow? rule) => rule is { IsInherited: false } and ({ IsGiven: true } or { Sources: [_, ..] });

    private ResolvedMeetingRules OwnMeeting(string body, MeetingKind? kind) =>
        Meetings.LastOrDefault(meeting => meeting.Body == body && (meeting.Case is null || meeting.Case == kind))
        ?? new MeetingMerger(body, [], []).At(null);

    // Once a person has confirmed the rule that was read from a figure, no other row has that figure. A correction replaces all in its sentence.
    private bool IsReplaced(RuleRow unlisted) =>
        Meetings
            .Where(meeting => meeting.Body == unlisted.Key.Body)
            .SelectMany(meeting => meeting[unlisted.Part])
            .Where(row => row is { IsConfirmed: true, IsDraft: false })
            .Any(row =>
                row.HasFigureOf(unlisted) || (row.Places.All(place => place.Word is null) && row.Sources.Contains(unlisted.Sources[0]))
            );

    private static List<RuleRow> RulesOf(string body, IEnumerable<Row> rows) =>
        [.. rows.OfType<RuleRow>().Where(row => row.Key.Body == body)];
}

/// <summary>How to read the rows that only a count or the steps of a decision need.</summary>
/// <param name="Unlisted">Gives <see cref="Rulebook.Unlisted"/>.</param>
/// <param name="Procedures">Gives the steps of the powers in a merged rulebook.</param>
internal sealed record DeferredRows(Func<IEnumerable<RuleRow>> Unlisted, Func<Rulebook, IEnumerable<ProcedureRow>> Procedures)
{
    public static readonly DeferredRows None = new(() => [], _ => []);
}
