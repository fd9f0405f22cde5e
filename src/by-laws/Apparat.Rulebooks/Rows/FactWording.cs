namespace Apparat.Rulebooks;

/// <summary>A row of any <see cref="RowKind"/> in words. What is shown can be typed back, and is what the file of answers holds.</summary>
internal static class FactWording
{
    public static string Of(Row row) =>
        row switch
        {
            RuleRow rule => rule.Words,
            SizeRow { Least: null, Most: { } most } => $"up to {most}",
            SizeRow { Least: { } least, Most: null } => $"at least {least}",
            SizeRow { Least: { } least, Most: { } most } => least == most ? $"{most}" : $"{least} to {most}",
            SeatRow seats => Of(seats, chooser => Organ.WithArticle(chooser.Name)),
            NameRow body => body.Name,
            TermRow { IsForLife: true } => "life",
            TermRow { Months: { } months } => InMonths(months),
            TermLimitRow { Terms: { } terms } => Writing.Count(terms, "term"),
            TermLimitRow { Months: { } months } => InMonths(months),
            RetirementRow { Every: var every } retirement => new RequiredCount(retirement.Yearly).InWords
                + (every > 1 ? $" every {every} years" : ""),
            OwnSeatRow { Seat: var seat } => seat == HolderSeat.Elected ? "elected"
            : seat == HolderSeat.Any ? "yes"
            : "no",
            MethodRow method => method.IsProportional ? "proportional" : "majority",
            IPeriodRow { Length: { Count: > 0 } length } => length.Kind == DayKind.Months ? InMonths(length.Count) : $"{length}",
            DeliveryRow { Delay: { } delay } => $"{delay}",
            ProxyRow { MostHeld: { } most } => $"at most {most} each",
            ProxyRow { AreAllowed: true } or FreeRow { IsFree: true } or TermLimitRow { IsLimited: true } => "yes",
            OutsideRow { IsOutside: true } or ElectorateRow { IsElectorate: true } or HandoverRow { HasHappened: true } => "yes",
            ProxyRow { AreAllowed: false } or FreeRow or OutsideRow or ElectorateRow or HandoverRow => "no",
            DecidersRow deciders => Join(deciders.Bodies.Select(NameOf), "or", "nobody"),
            ConsentRow consent => Join(consent.Bodies.Select(NameOf), "and", "nobody"),
            ScopeRow scope => Join(scope.Choosers, "and", "all"),
            OccasionRow { NeedsMeeting: false } => "no meeting",
            OccasionRow occasion => Join(occasion.Kinds.Select(kind => $"{kind}".ToLowerInvariant()), "or", "any"),
            RepeatRow repeat => $"{repeat.Meetings}",
            SizeRow or TermRow or TermLimitRow or LeadRow or WaitRow or IntervalRow or WithinRow => RowWording.None,
            DeliveryRow or ProxyRow or GapRow => RowWording.None,
            // Nobody types these, so they have no words of their own.
            BodyRow or MonthRow or PowerRow or EntrenchmentRow or FirstPeriodRow or VerdictRow or UnreadRow or Doubt => RowWording.None,
        };

    public static string Of(SeatRow row, Func<SeatChooser, string> nameOf) =>
        string.Join("; ", row.Groups.Select(group => Of(group, nameOf)));

    /// <summary>What a sentence that only names the choosers leaves out: who must agree, and for how long it holds.</summary>
    public static IEnumerable<string> LimitsOf(SeatRow seats, Rulebook book) =>
        seats
            .Groups.Select(group => group.Consent)
            .OfType<SeatChooser>()
            .Distinct()
            .Select(body => $"confirmed by {Organ.WithArticle(body.Name)}")
            .Concat(book.FirstPeriodOf(seats.Body) is { } first ? [first.Period] : []);

    private static string Of(SeatGroup group, Func<SeatChooser, string> nameOf)
    {
        var amount = group.Amount switch
        {
            SeatCountQualifier.Exactly => $"{group.Seats}",
            SeatCountQualifier.AtMost => $"up to {group.Seats}",
            SeatCountQualifier.Rest when group.PerBranch is var (seats, branch) => $"{seats} for each {branch}",
            SeatCountQualifier.Rest => "the rest",
            SeatCountQualifier.Most => "most",
            SeatCountQualifier.Few => "a minority",
            _ => "some",
        };
        var by = group.By == SeatChooser.ByOffice ? group.By.Name : $"by {(group.By.IsBody ? nameOf(group.By) : group.By.Name)}";
        var label = group.Label.Length > 0 ? $" ({group.Label})" : "";
        var term = group.Months is { } months ? $", for {InMonths(months)}" : "";
        return $"{amount} {by}{label}{(group.Consent is { } consent ? $", confirmed by {nameOf(consent)}" : "")}{term}";
    }

    private static string NameOf(SeatChooser body) => BodyIds.IsMain(body.Id) || body.Id == BodyIds.Automatic ? body.Id : body.Name;

    private static string InMonths(int months) =>
        months % NoticeLength.MonthsInAYear == 0
            ? Writing.Count(months / NoticeLength.MonthsInAYear, "year")
            : Writing.Count(months, "month");

    private static string Join(IEnumerable<string> names, string link, string ifEmpty) =>
        string.Join($" {link} ", names.DefaultIfEmpty(ifEmpty));
}
