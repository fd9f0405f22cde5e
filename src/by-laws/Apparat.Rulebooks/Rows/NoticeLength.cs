namespace Apparat.Rulebooks;

/// <summary>A length of time as it was written.</summary>
internal readonly record struct NoticeLength(int Count, DayKind Kind)
{
    public const int MonthsInAYear = 12;

    private const int HoursInADay = 24;
    private const int Month = 30;
    private const int WorkingWeek = 5;

    /// <summary>What the document calls one day of its own kind, such as "College Teaching Day".</summary>
    public string? OwnName { get; init; }

    /// <summary>The hours that were written, if they are no whole days. Dates are still counted in whole days.</summary>
    public int? Hours { get; init; }

    /// <summary>As saved answers and labels have it: a month is 30 days, and the kind of days is left out.</summary>
    public int NominalDays => Count * (Kind == DayKind.Months ? Month : 1);

    /// <summary>The fewest and the most days that it can take from the day of sending to the day of the meeting.</summary>
    public (int Least, int Most) Days =>
        Kind switch
        {
            DayKind.Plain => (Count, Count),
            DayKind.Clear => (Count + 1, Count + 1),
            DayKind.Months => ((30 * Count) - 2, 31 * Count),
            DayKind.Working => (Count + (2 * ((Count - 1) / WorkingWeek)), Count + (2 * ((Count + WorkingWeek - 1) / WorkingWeek))),
            _ => (Count, int.MaxValue),
        };

    public static NoticeLength OfHours(int hours) =>
        new((hours + HoursInADay - 1) / HoursInADay, DayKind.Plain) { Hours = hours % HoursInADay == 0 ? null : hours };

    public override string ToString() =>
        Writing.Count(
            Hours ?? Count,
            Kind switch
            {
                _ when Hours is not null => "hour",
                DayKind.Clear => "clear day",
                DayKind.Working => "working day",
                DayKind.Own => OwnName ?? "school day",
                DayKind.Months => "month",
                _ => "day",
            }
        );

    public DateOnly Before(DateOnly day) => DayCount.Before(day, Count, Kind);
}
