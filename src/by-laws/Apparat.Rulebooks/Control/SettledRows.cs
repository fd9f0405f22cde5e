namespace Apparat.Rulebooks;

/// <summary>The rows that the routes count: all that were given, and those on who chooses whom of which the built-in reader is sure.</summary>
internal static class SettledRows
{
    public static Rulebook Of(Rulebook book) =>
        book with
        {
            Rows = book.Rows.RemoveAll(row => !row.IsGiven && !IsName(row, book) && !IsPlain(row, book)),
            Meetings = book.IsReadByModel
                ? book.Meetings
                : [.. book.Meetings.Select(meeting => meeting with { Rows = [.. meeting.Rows.Select(WithoutGuess)] })],
        };

    // A name changes no figure. That there are ordinary members does.
    private static bool IsName(Row row, Rulebook book) => row is BodyRow && !(row.Id == BodyIds.Members && book.IsElectorate(row.Id));

    private static bool IsPlain(Row row, Rulebook book) =>
        row.Certainty == Certainty.Sure
        && row switch
        {
            SeatRow seats => seats.Groups.All(group => group.Amount != SeatCountQualifier.Some),
            SizeRow or OutsideRow or ElectorateRow or FirstPeriodRow or FreeRow or ScopeRow => true,
            // Longer terms may be staggered, which that reader does not see.
            TermRow term => term.IsForLife || term.Months <= NoticeLength.MonthsInAYear,
            PowerRow power => book.Find<FreeRow>(power) is { Certainty: not Certainty.PleaseCheck }
                && book.LimitsOf(power).GuessedAppeal is null,
            BodyRow or NameRow or TermLimitRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => false,
            RuleRow or WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow => false,
            DecidersRow or OccasionRow or RepeatRow or WithinRow or ConsentRow or EntrenchmentRow => false,
            HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => false,
        };

    private static RuleRow WithoutGuess(RuleRow row) =>
        (row.IsGiven ? row : new(row.Key, row.Part)) with
        {
            DraftNotice = row.DraftNotice is { IsGiven: true } notice ? notice : null,
        };
}
