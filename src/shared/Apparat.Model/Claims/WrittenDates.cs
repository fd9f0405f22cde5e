namespace Apparat.Model;

/// <summary>The two ends of a row's period, each as exact as the row gives it: a day, a month or a year.</summary>
/// <param name="Start">The days on which it may have begun.</param>
/// <param name="End">The days on which it may have ended; null if the row has no end.</param>
public sealed record WrittenDates(Stretch Start, Stretch? End)
{
    /// <summary>Only a day is known by which it had begun.</summary>
    public bool IsStartUnknown => Start.From == DateOnly.MinValue;

    /// <summary>Whether a date is too rough to say if it lies in some days.</summary>
    internal static bool LeavesOpen(Stretch? date, Days? days) =>
        date is { } rough && days is not null && days.Window.Meets(rough) && !days.Window.Contains(rough);
}
