namespace Apparat.Rulebooks;

/// <summary>Lengths of time, and deadlines: "36 hours", "10-60 days", "at least 14 clear days' written notice".</summary>
internal static class PeriodGrammar
{
    private const int Longest = 1200;
    private const int LongestName = 3;
    private const string OwnKinds = "school|class|academic|teaching|instructional|lecture|term|trading|banking";

    /// <summary>A shortest length, and perhaps a longest. A longest alone is no deadline.</summary>
    public static LeadTime? TakeDeadline(this WordCursor words, RuleKey key)
    {
        words.Take("[a|the] [minimum] [written] notice [period] [of|is]");
        if (words.Try(() => LongestFirst(words)) is not { } time)
        {
            if (words.TakeRange() is not { } range)
                return null;
            time = range;
        }
        while (words.Try(() => TakeAside(words, key))) { }
        if (time.Most is null && words.Try(() => Ceiling(words) is { } most ? Between(time.Least, most) : null) is { } both)
            time = both;
        while (words.Try(() => TakeAside(words, key))) { }
        return words.Try(() => time is { Most: null, Least: { Kind: DayKind.Plain, Hours: null } } && TakeClearDays(words))
            ? new(time.Least with { Kind = DayKind.Clear }, null)
            : time;
    }

    /// <summary>"14 days", "between 10 and 60 days", "2 weeks to 1 month".</summary>
    public static LeadTime? TakeRange(this WordCursor words) =>
        words.Try(() =>
        {
            var isBetween = words.Take("between");
            _ = isBetween || words.TakeAtLeast() || words.Take("no|not later than", "from");
            var least = words.TakeLength();
            var number = least is null ? words.TakeNumber() : null;
            var range = words.Try(() =>
            {
                if (!(TakeLinkToCeiling(words) || words.Take(isBetween ? "and|to|-" : "to|-")) || words.TakeNumber() is not { } high)
                    return null;
                var unit = words.At;
                var low = least ?? Unit(words, number);
                words.At = unit;
                return (low, Unit(words, high)) is ({ } first, { } last) ? Between(first, last) : null;
            });
            return range ?? (least is { } only && !isBetween ? new LeadTime(only, null) : null);
        });

    public static NoticeLength? TakeLength(this WordCursor words) =>
        words.Try(() =>
        {
            var isOne = words.Sees("a clear");
            var isClear = words.Take("[a] clear");
            var number = words.TakeNumber() ?? (isOne || words.Take("a|an") || words.Next == "fortnight" ? 1 : null);
            return words.Try(() => isClear ? null : WithAHalf(words, number)) ?? Unit(words, number, isClear);
        });

    private static LeadTime? LongestFirst(WordCursor words)
    {
        if (!words.TakeAtMost() || words.TakeLength() is not { } most)
            return null;
        words.Take("[,] [and|but]");
        return (words.TakeAtLeast() || words.Take("nor less|fewer than")) && words.TakeLength() is { } least ? Between(least, most) : null;
    }

    private static NoticeLength? Ceiling(WordCursor words) => TakeLinkToCeiling(words) ? words.TakeLength() : null;

    private static bool TakeLinkToCeiling(WordCursor words) =>
        words.Try(() =>
        {
            words.Take("[,] [and|but]");
            return words.TakeAtMost() || words.Take("no|not|nor earlier than", "within");
        });

    // Of a longest period in hours, only the whole days are safe.
    private static LeadTime? Between(NoticeLength least, NoticeLength most) =>
        most.Days.Least > least.Days.Least ? new(least, most.Hours is null ? most : most with { Count = most.Count - 1 }) : null;

    // Words that every deadline implies.
    private static bool TakeAside(WordCursor words, RuleKey key)
    {
        words.Take(",");
        return words.Take("[of] [prior|advance] [written] notice", "in writing|advance", "to [all] [the] member", "[is] required|needed")
            || words.Take("or more|longer", "minimum|beforehand", "at [the] least")
            || words.Try(() => words.Take("before|ahead|prior|of|for [to|of] [the] [date|day] [of]") && words.TakeMeeting(key))
            || words.Take("before|ahead|prior");
    }

    private static bool TakeClearDays(WordCursor words) =>
        words.Take("[,|(|-] not counting|including", "[,|(|-] excluding")
        && words.Take("[the] day of sending|posting|notice", "[the] day it [is] sent|posted")
        && words.Take("and|or|nor [the] [day] [of] [the] meeting [day|itself]");

    // It is given in a smaller unit, and rounded up.
    private static NoticeLength? WithAHalf(WordCursor words, int? whole)
    {
        const string Half = "and a|one half";
        var isBefore = words.Take(Half);
        var isYears = words.Sees("year");
        if (Unit(words, (2 * whole) + 1) is not { Hours: null } twice || !(isBefore || words.Take(Half)))
            return null;
        return twice.Kind == DayKind.Months && !isYears
            ? new((twice.Days.Most + 1) / 2, DayKind.Plain)
            : twice with
            {
                Count = (twice.Count + 1) / 2,
            };
    }

    private static NoticeLength? Unit(WordCursor words, int? number, bool isClear = false)
    {
        if (number is not { } count)
            return null;
        var length = isClear ? Days(words, count, DayKind.Clear) : words.Try(() => UsualUnit(words, count)) ?? OwnDays(words, count);
        return length is { Count: <= Longest } ? length : null;
    }

    private static NoticeLength? UsualUnit(WordCursor words, int count)
    {
        if (words.Take("hour|hr|h"))
            return NoticeLength.OfHours(count);
        if (words.Take("[full|consecutive] [calendar] month"))
            return new(count, DayKind.Months);
        if (words.Take("[full|consecutive] [calendar|academic|financial|fiscal] year|yr"))
            return new(count * NoticeLength.MonthsInAYear, DayKind.Months);
        if (words.Take("[full] working|business day", "weekday"))
            return new(count, DayKind.Working);
        var days = Days(words, count, words.Take("clear|full") ? DayKind.Clear : DayKind.Plain);
        return days is { } plain && words.Take("clear") ? plain with { Kind = DayKind.Clear } : days;
    }

    private static NoticeLength? Days(WordCursor words, int count, DayKind kind) =>
        words.Take("[consecutive] [calendar] day") ? new(count, kind)
        : words.Take("[consecutive] [calendar] week|wk") ? new(7 * count, kind)
        : words.Take("fortnight") ? new(14 * count, kind)
        : null;

    // "School days", or a term that the document defines, as in "College Teaching Days".
    private static NoticeLength? OwnDays(WordCursor words, int count)
    {
        var start = words.At;
        while (
            words.At - start < LongestName
            && !words.Sees("day|clear|or")
            && (words.IsAtCapital || words.Sees(OwnKinds, $"college|university {OwnKinds}"))
        )
            words.At++;
        var name = words.Since(start);
        var day = words.IsAtCapital ? "Day" : "day";
        return name.Length > 0 && words.Take("day") ? new(count, DayKind.Own) { OwnName = $"{name} {day}" } : null;
    }
}
