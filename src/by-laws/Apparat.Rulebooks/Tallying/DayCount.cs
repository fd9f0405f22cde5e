namespace Apparat.Rulebooks;

/// <summary>How a period is counted.</summary>
internal enum DayKind
{
    /// <summary>Every day counts, and so does the day of sending or that of the meeting, but not both.</summary>
    Plain,

    /// <summary>Neither the day of sending nor the day of the meeting counts.</summary>
    Clear,

    /// <summary>Monday to Friday, without holidays.</summary>
    Working,

    /// <summary>School days and the like, which no calendar of Apparat knows. They take at least as long as plain days.</summary>
    Own,

    /// <summary>Calendar months.</summary>
    Months,
}

/// <summary>Counts a period back from the day of a meeting.</summary>
internal static class DayCount
{
    /// <summary>The last day on which something can be sent so long before a meeting.</summary>
    /// <param name="meeting">The day of the meeting.</param>
    /// <param name="length">The number of days or months.</param>
    /// <param name="kind">How they are counted.</param>
    /// <param name="holidays">The days from Monday to Friday that are no working days.</param>
    /// <exception cref="ArgumentOutOfRangeException">The length is negative, or the day would lie before the year 1.</exception>
    public static DateOnly Before(DateOnly meeting, int length, DayKind kind, IReadOnlyCollection<DateOnly>? holidays = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(length);
        if (kind != DayKind.Working)
            return kind == DayKind.Months ? meeting.AddMonths(-length) : meeting.AddDays(kind == DayKind.Clear ? -length - 1 : -length);
        var day = meeting;
        for (
            var left = length;
            left > 0;
            left -= day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday || holidays?.Contains(day) == true ? 0 : 1
        )
            day = day.AddDays(-1);
        return day;
    }

    /// <summary>The last day that leaves the whole period between sending and meeting. It is in time even if neither day counts.</summary>
    /// <inheritdoc cref="Before"/>
    public static DateOnly SafelyBefore(DateOnly meeting, int length, DayKind kind, IReadOnlyCollection<DateOnly>? holidays = null) =>
        kind == DayKind.Working
            ? Before(meeting, length + 1, kind, holidays)
            : Before(meeting, length, kind).AddDays(kind == DayKind.Clear ? 0 : -1);
}
