namespace Apparat.History;

/// <summary>Compares a date of a clause with that of a statement.</summary>
internal static class DateComparer
{
    private const int Year = 366;

    // Books often date one event a day apart.
    private const int UsualSlack = 1;

    // What a meeting decides is often done some weeks before or after it.
    private const int MeetingSlack = 45;

    // Up to this year, books may give the days of the Julian calendar, which was 13 days behind.
    private const int LastJulianYear = 1918;
    private const int JulianSlack = 14;

    /// <summary>The days that a token names. "At the tenth congress" names some too. Null for any other token.</summary>
    public static Days? DateOf(SentenceToken token, TextClause clause) =>
        token is { Name.When: { } meeting, IsReference: false, Preposition: "at" } && !clause.Times.Any()
            ? new(DaysWord.In, Widened(meeting, MeetingSlack))
            : token.Time?.Days;

    /// <summary>Null if the statement has no date, or none that speaks to this one.</summary>
    public static FigureComparison? Of(SentenceToken said, RecordStatement statement, ComparedClause clause)
    {
        var days = DateOf(said, clause.Clause)!;
        days = clause.IsDelayed ? days with { Word = DaysWord.In } : days;
        var slack = said.Time is { IsRough: true } ? Year : SlackOf(days.First, statement.When);
        if (statement.When is not { } when)
            return statement.Rows[0].When is { } told && days.Window.Meets(told) ? new(statement.Rows[0]) : null;
        var fits = statement.IsTenure ? FitsTenure(days, when, slack) : Fits(days, when, slack);
        if (
            fits
            || (
                days.Last is null
                && statement.NamedDays.Any(other => (!other.Meets(when) || days.First == other) && Fits(days, other, slack))
            )
        )
            return new(statement.Rows[0]);
        if (MayBeOfAnotherTime(days, when, clause.Clause) || (said.Name is not null && statement.Has(said)))
            return null;
        return statement.Rows.Select(row => Against(days, row, when, statement)).FirstOrDefault(result => result is not null);
    }

    public static double Years(Stretch days) => (days.Until.DayNumber - days.From.DayNumber) / 365.25;

    public static bool Lasts(Stretch days) => days.Until.DayNumber - days.From.DayNumber >= Year;

    public static string MonthsOf(Stretch days) =>
        ClaimPhrases.Of(new Stretch(Stretch.Of(days.From.Year, days.From.Month).From, Stretch.Of(days.Until.Year, days.Until.Month).Until));

    private static int SlackOf(Stretch said, Stretch? fact) =>
        Years(said) > 0.99 ? 0
        : said.From.Year <= LastJulianYear ? JulianSlack
        : fact?.IsDay == true ? UsualSlack
        : 0;

    private static Stretch Widened(Stretch days, int by) =>
        new(
            DateOnly.FromDayNumber(Math.Max(0, days.From.DayNumber - by)),
            DateOnly.FromDayNumber(Math.Min(DateOnly.MaxValue.DayNumber, days.Until.DayNumber + by))
        );

    private static bool Fits(Days said, Stretch when, int slack)
    {
        var fact = Widened(when, slack);
        return said.Word switch
        {
            DaysWord.From => said.First.Meets(fact),
            DaysWord.FromTo when Lasts(when) => said.First.Meets(fact) && said.Last!.Value.Meets(fact),
            DaysWord.Until => said.First.Meets(new(fact.Until.AddDays(-Year / 2), fact.Until)),
            DaysWord.Before => fact.From <= said.First.Until,
            DaysWord.After => said.First.From <= fact.Until,
            _ => said.Window.Meets(fact),
        };
    }

    private static bool FitsTenure(Days said, Stretch tenure, int slack) =>
        Fits(said.Word == DaysWord.Between ? said with { Word = DaysWord.FromTo } : said, tenure, slack)
        && (said.Word is not (DaysWord.From or DaysWord.FromTo) || said.First.Meets(Widened(Stretch.Of(tenure.From), slack)));

    // "Was a leader before 1922", "was banned until 1956", "in 1930 he had already been expelled".
    private static bool MayBeOfAnotherTime(Days said, Stretch when, TextClause clause) =>
        (said.Word is DaysWord.Before or DaysWord.After && Lasts(when))
        || (said.Word == DaysWord.Until && (!Lasts(when) || when.Until == DateOnly.MaxValue))
        || (when.Until < said.First.From && clause.Tokens.Exists(t => t.Lower == "already"));

    // The date of a wording is only a guide. What is shown must stand in the row, and differ too.
    private static FigureComparison? Against(Days said, RecordedFact row, Stretch when, RecordStatement statement)
    {
        // The text of a row mostly has only the start of its period.
        if (statement.IsTenure || (said.Word == DaysWord.Until && row.When is { } whole && Lasts(whole) && !Fits(said, whole, slack: 0)))
            return new(row, ClaimPhrases.DaysOf(row));
        var inText = statement.DatesIn(row.Text).Where(date => when.Meets(date.Time!.Days!.First)).ToList();
        if (inText is [{ Time.Days: { } days } only] && !(row.When is { } exact && days.First != exact && days.First.Contains(exact)))
            return Fits(said, new(days.First.From, (days.Last ?? days.First).Until), slack: 0)
                ? null
                : new(row, QuotedFigure.Of(only, row.Text));
        if (row.When is not { } period || !period.Meets(when))
            return null;
        var shown = Lasts(period) && !Lasts(when) ? EndIn(when, period, row.Grounds.Dates) : period;
        return Fits(said, shown, slack: 0)
            ? null
            : new(row, Lasts(shown) ? ClaimPhrases.DaysOf(row) : Told(shown, inDays: said.First.IsDay));
    }

    // Taking a post and losing it have one row.
    private static Stretch EndIn(Stretch when, Stretch period, WrittenDates? dates) =>
        when.Meets(dates?.Start ?? Stretch.Of(period.From)) ? dates?.Start ?? Stretch.Of(period.From)
        : when.Meets(Stretch.Of(period.Until)) ? dates?.End ?? Stretch.Of(period.Until)
        : period;

    private static string Told(Stretch days, bool inDays) => inDays ? ClaimPhrases.Of(days) : MonthsOf(days);
}
