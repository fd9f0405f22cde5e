namespace Apparat.Reviewing;

/// <summary>The yes, no or number that some given rows give. A yes takes a plain question and a row without a condition.</summary>
internal sealed class RowVerdict(Inquiry asked, RuleIndex rules, List<Row> rows)
{
    private readonly PlainClaim? _claim = PlainClaim.AskedIn(asked, rules.Book);

    private bool IsOnlyOnItsBody =>
        rows[0].Key.Body != BodyIds.Chair && AskedRows.IsOnlyOn(rows[0], asked, rules) && !asked.Stems.Contains("officer");

    private bool AsksForChange => asked.AskedSubjects.Contains(Subject.Amend);

    // In "I am a junior. Can I vote by proxy?" the story may be what decides.
    private bool HasStory => asked.Asking.Length < asked.Stems.Length;

    /// <summary>Null if they leave the question open.</summary>
    public string? Find()
    {
        if (!asked.IsYesOrNo)
            return rows is [var row] && IsOnlyOnItsBody && HasNoCondition(row) ? FigureOf(row) : null;
        if (rows.TrueForAll(row => Denies(row) && HasNoCondition(row)))
            return RuleAnswer.No;
        // Any of several powers will do, but a rule on ties or seats must hold throughout.
        var isGranted = rows[0] is PowerRow ? rows.Exists(IsFreeGrant) : rows.TrueForAll(IsFreeGrant);
        return isGranted && !HasStory ? RuleAnswer.Yes : null;
    }

    /// <summary>A term as a whole number of years or months; null if it is none.</summary>
    public static string? InUnit(TermRow term, string? unit) =>
        (term.Months, unit) switch
        {
            ({ } months, "month") => $"{months}",
            ({ } months, "year") when months % NoticeLength.MonthsInAYear == 0 => $"{months / NoticeLength.MonthsInAYear}",
            _ => null,
        };

    private string? FigureOf(Row row)
    {
        if (row is TermRow term)
            return InUnit(term, asked.AskedUnit);
        var asksForOneNumber = asked.WantsNumber && asked.Topics.Length <= 1;
        return row is SizeRow { Least: { } least } size && least == size.Most && asksForOneNumber ? $"{least}" : null;
    }

    private bool Denies(Row row) =>
        row switch
        {
            ProxyRow { AreAllowed: false } => asked.IsMay && asked.AskedSubjects.Contains(Subject.Proxy) && !AsksForChange,
            SizeRow size => asked.IsMay && IsOnlyOnItsBody && IsOutside(size) && !AsksForChange,
            RuleRow ties => _claim is not null && !HasCastingVote(ties),
            SeatRow seats => _claim is not null
                && seats.Groups.All(group => group.By.IsBody && group.By.Id != _claim.Body && group.Consent is null),
            PowerRow power => _claim is not null && power.Key.Body != _claim.Body && AreAllHoldersKnown(_claim),
            BodyRow or NameRow or TermRow or TermLimitRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => false,
            WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow or DecidersRow or WayRow or EntrenchmentRow => false,
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => false,
        };

    private bool IsOutside(SizeRow size) =>
        (asked[NumberRole.Seats] ?? asked[NumberRole.Members]) is { } seats && !HasStory && (seats < size.Least || seats > size.Most);

    // A person confirms amending and removing body by body. The chair may also be removed as one of the board.
    private bool AreAllHoldersKnown(PlainClaim claim) =>
        claim.Rule switch
        {
            RuleIds.RemoveChair => false,
            _ when rules.Book.IsComplete => true,
            _ when RuleIds.IsAskedOfEachBody(claim.Rule) => rules.Book.Rows.Any(row =>
                row is GapRow { IsGiven: true } && row.Key == new RuleKey(claim.Body, claim.Rule)
            ),
            _ => rows.TrueForAll(row => row.IsConfirmed),
        };

    private bool IsFreeGrant(Row row) => _claim is not null && Grants(row, _claim.Body) && rules.Book.LimitsOf(row).IsUnconditional;

    private bool Grants(Row row, string body) =>
        row switch
        {
            PowerRow or ProxyRow { AreAllowed: true, Limit: null } => row.Key.Body == body,
            SeatRow seats => seats.Groups.All(group => group.By.Id == body && group.Consent is null),
            // The row does not say whose casting vote it is.
            RuleRow ties => HasCastingVote(ties)
                && body == BodyIds.Chair
                && rules.Of(row).All(sentence => sentence.Subjects.Contains(Subject.Chair)),
            BodyRow or NameRow or SizeRow or TermRow or TermLimitRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => false,
            WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow or DecidersRow or WayRow or EntrenchmentRow => false,
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => false,
        };

    private static bool HasCastingVote(RuleRow ties) => ties.Tie == TieOutcome.CastingVote;

    private bool HasNoCondition(Row row) => !rules.Book.LimitsOf(row).All.Any();
}
