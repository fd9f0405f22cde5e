namespace Apparat.Rulebooks;

internal enum SafeguardKind
{
    ConsentToAmend,
    ConsentToAdd,
    Elect,
    OpenNominations,
    VetOnlyForCause,
    RemoveOnlyForCause,
    Appeal,
    WaitingPeriod,
    TwoThirds,
    ThreeQuarters,
}

/// <summary>A change of the rules against a link or a route, in words and as a change of rows. None touches a vote of the members.</summary>
/// <param name="Kind">What it does.</param>
/// <param name="Body">The id of the body whose seats it is about.</param>
/// <param name="Chooser">For an election, the id of the body that gives up its seats; empty if all do.</param>
internal sealed record Safeguard(SafeguardKind Kind, string Body = BodyIds.Board, string Chooser = "")
{
    public const int DaysOfWaiting = 90;

    /// <summary>The sentence that it changes, if that is known.</summary>
    public Excerpt? Clause { get; init; }

    /// <summary>All but its clause, as a motion carries it.</summary>
    public string Name => $"{Kind} {Body} {Chooser}";

    /// <summary>Null unless the text is a <see cref="Name"/>, or a kind alone.</summary>
    public static Safeguard? Parse(string? name) =>
        name?.Split(' ') switch
        {
            ["ElectAllSeats"] => new(SafeguardKind.Elect),
            [var kind] when Enum.TryParse<SafeguardKind>(kind, out var known) => new(known),
            [var kind, var body, var chooser] when Enum.TryParse<SafeguardKind>(kind, out var known) => new(known, body, chooser),
            _ => null,
        };

    /// <summary>Whether its chooser is the only one of its body.</summary>
    public bool IsForAllSeats(Rulebook book) => book.SeatsOf(Body)?.Groups.All(IsHandedOver) ?? true;

    /// <summary>Without a capital or a full stop.</summary>
    public string InWords(Organisation rules)
    {
        var (body, others) = (rules.The(Body), Counterweight.In(rules));
        return Kind switch
        {
            SafeguardKind.ConsentToAmend => $"let every change of the rules need the approval of {others.Words}",
            SafeguardKind.ConsentToAdd => $"let every extra seat need the approval of {others.Words}",
            SafeguardKind.Elect when Body == BodyIds.Members && others.IsIndependent && IsForAllSeats(rules.Book) =>
                $"open the membership to all, or let {others.Words} choose {body}",
            SafeguardKind.Elect when IsForAllSeats(rules.Book) => $"let {others.Words} elect {body}",
            SafeguardKind.Elect =>
                $"let {others.Words} fill the seats on {body} that {rules.The(Chooser)} now {rules.VerbOf(Chooser, "fill")}",
            SafeguardKind.OpenNominations => $"let {others.Words} put up candidates for {body} too",
            SafeguardKind.VetOnlyForCause => $"let a candidate for {body} be barred only on stated grounds",
            SafeguardKind.RemoveOnlyForCause =>
                $"allow a removal {(rules[Body].IsOnePerson || new LinkWording(rules.Book).IsPlural(Body) ? "of" : "from")} {body} only on stated grounds{(rules.HasMembers ? ", unless the members vote for it" : "")}",
            SafeguardKind.Appeal => $"let an expelled member appeal to {body}",
            SafeguardKind.WaitingPeriod => $"let new members vote only after {Writing.Count(DaysOfWaiting, "day")}",
            _ =>
                $"require {(Kind == SafeguardKind.TwoThirds ? "two thirds" : "three quarters")} of {body} for every decision on its seats or on the rules",
        };
    }

    public Organisation AddTo(Organisation rules)
    {
        var (book, others) = (rules.Book, Counterweight.In(rules));
        var changed = Kind switch
        {
            SafeguardKind.ConsentToAmend => With(book, [.. others.Rows, .. WithConsent(book, RuleIds.Amend, others.Id)]),
            SafeguardKind.ConsentToAdd => With(book, [.. others.Rows, .. WithConsent(book, RuleIds.Add, others.Id)]),
            SafeguardKind.Elect => With(book, [.. others.Rows, Reseated(book, others.Id), new HandoverRow(Body, HasHappened: true)]),
            SafeguardKind.OpenNominations => With(book, [.. others.Rows, new PowerRow(new(others.Id, RuleIds.On(RuleIds.Nominate, Body)))]),
            SafeguardKind.VetOnlyForCause => With(book, [.. OnlyForCause(book, RuleIds.Vet)]),
            SafeguardKind.RemoveOnlyForCause => With(book, [.. OnlyForCause(book, RuleIds.Remove)]),
            SafeguardKind.Appeal => With(book, new PowerRow(new(Appellants, RuleIds.On(RuleIds.Appeal, Appellants)))),
            SafeguardKind.WaitingPeriod => With(book, new WaitRow(BodyIds.Members, new(DaysOfWaiting, DayKind.Plain))),
            _ => WithMajority(book, Kind == SafeguardKind.TwoThirds ? new(2, 3) : new(3, 4)),
        };
        return new(changed, rules.Facts, rules.Cancel);
    }

    private string Appellants => Body == BodyIds.Board ? BodyIds.Members : Body;

    private static IEnumerable<PowerRow> OfInsiders(Rulebook book, string decision) =>
        book.Powers(decision).Where(power => !book.IsElectorate(power.Key.Body));

    private static Rulebook With(Rulebook book, params Row[] rows) =>
        book with
        {
            Rows =
            [
                .. book.Rows.Where(old => rows.All(row => row.Key != old.Key)),
                .. rows.Select(row => row with { Certainty = Certainty.Confirmed }),
            ],
        };

    private static IEnumerable<Row> WithConsent(Rulebook book, string decision, string body) =>
        OfInsiders(book, decision)
            .Select(power => power with { Conditions = power.Conditions.Add(new("", [], ConditionKind.Consent) { Bodies = [body] }) });

    private IEnumerable<Row> OnlyForCause(Rulebook book, string decision) =>
        OfInsiders(book, RuleIds.On(decision, Body)).Select(power => new FreeRow(power.Key.Body, power.Way, IsFree: false));

    private bool IsHandedOver(SeatGroup group) => Chooser.Length == 0 ? group.By != SeatChooser.ByOffice : group.By.Id == Chooser;

    private SeatRow Reseated(Rulebook book, string electors)
    {
        var groups = book.SeatsOf(Body)?.Groups ?? [new(SeatChooser.Unknown, SeatCountQualifier.Rest)];
        return new(
            Body,
            [.. groups.Select(group => IsHandedOver(group) ? new(book.ChooserOf(electors), group.Amount, group.Seats) : group)]
        );
    }

    // A vote must hold on every reading, so a further one never lowers a majority.
    private static Rulebook WithMajority(Rulebook book, Quantity share)
    {
        var higher = new CountReading(new CountTest(MeetingNumber.Yes, share));
        return book with
        {
            Meetings =
            [
                .. book.Meetings.Select(meeting =>
                    meeting.Body == BodyIds.Board ? meeting with { Rows = [.. meeting.Rows.Select(Raise)] } : meeting
                ),
            ],
        };

        RuleRow Raise(RuleRow row) =>
            row.Part == MeetingRuleKind.Majority && (row.HasFigure || row.Id == RuleIds.Ordinary)
                ? row with
                {
                    Readings = row.Readings.Add(higher),
                }
                : row;
    }
}
