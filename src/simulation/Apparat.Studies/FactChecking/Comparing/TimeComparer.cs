namespace Apparat.Studies;

/// <summary>Compares the time of a clause with that of a fact.</summary>
internal static class TimeComparer
{
    private const int Year = 366;

    /// <summary>Unknown for a near miss, and where the two leave it open.</summary>
    public static Truth Of(TimePhrase time, Stretch fact)
    {
        var days = time.Days!;
        var lasts = fact.Until.DayNumber - fact.From.DayNumber >= Year;
        if (
            Fits(days, fact, lasts)
            || (time is { Month: { } month, IsGuess: true } && !lasts && fact.Meets(Stretch.Of(fact.From.Year, month)))
        )
            return Truth.Holds;
        var loose = Widened(fact, lasts && Years(fact) > 1.5 ? Math.Max(time.Slack, Year) : SlackOf(time));
        var isOpen = days.Word switch
        {
            DaysWord.Until => !lasts || days.First.From <= loose.Until,
            DaysWord.FromTo => !lasts && days.Window.Meets(loose),
            DaysWord.Between => days.Window.Meets(loose),
            DaysWord.Before => loose.From <= days.First.Until,
            DaysWord.After => days.First.From <= loose.Until,
            _ => false,
        };
        return time.IsGuess || isOpen || Fits(days, loose, lasts) ? Truth.Unknown : Truth.Fails;
    }

    /// <summary>By how many days a time may miss. Another calendar does not explain a wrong year.</summary>
    public static int SlackOf(TimePhrase time) => time.Slack == TimePhrase.UsualSlack && Years(time.Days!.First) > 0.99 ? 0 : time.Slack;

    public static double Years(Stretch days) => (days.Until.DayNumber - days.From.DayNumber) / 365.25;

    public static Stretch Widened(Stretch days, int by) =>
        new(
            DateOnly.FromDayNumber(Math.Max(0, days.From.DayNumber - by)),
            DateOnly.FromDayNumber(Math.Min(DateOnly.MaxValue.DayNumber, days.Until.DayNumber + by))
        );

    private static bool Fits(Days days, Stretch fact, bool lasts) =>
        days.Word switch
        {
            DaysWord.From => days.First.Meets(fact),
            DaysWord.FromTo or DaysWord.Between when lasts => days.First.Meets(fact) && days.Last!.Value.Meets(fact),
            DaysWord.FromTo => days.First.Meets(fact) || days.Last!.Value.Meets(fact),
            DaysWord.Until => days.First.Meets(new(fact.Until.AddDays(lasts ? -Year / 2 : -2), fact.Until)),
            _ => days.Window.Meets(fact),
        };
}
