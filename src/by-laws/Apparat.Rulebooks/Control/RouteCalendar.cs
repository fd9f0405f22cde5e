namespace Apparat.Rulebooks;

/// <summary>The calendar of a route. A group starts on day 0, half a year before an annual meeting.</summary>
internal static class RouteCalendar
{
    public const int Never = int.MaxValue;
    public const int Year = 365;
    public const int FirstAnnual = 182;
    public const int YearsSearched = 10;
    private const int Month = 30;

    public static ImmutableArray<int> Annual { get; } = [.. Enumerable.Range(0, YearsSearched).Select(year => FirstAnnual + (year * Year))];

    public static int AnnualFrom(int day) => Annual.FirstOrDefault(annual => annual >= day, Never);

    public static int After(int day, long wait) => (int)Math.Min(Never, day + wait);

    /// <summary>The longest time that a rule on notice asks for.</summary>
    public static int Of(RuleRow notice) => notice.Times.Select(time => In(time.Least)).DefaultIfEmpty().Max();

    /// <summary>Silence is no time.</summary>
    public static int In(NoticeLength? length) =>
        After(
            0,
            length switch
            {
                null => 0,
                { Kind: DayKind.Months, Count: var months } => (months / 12L * Year) + (months % 12 * Month),
                { Kind: DayKind.Working, Count: var days } => ((7L * days) + 4) / 5,
                { Kind: DayKind.Clear, Count: var days } => days + 1L,
                { Count: var days } => days,
            }
        );
}
