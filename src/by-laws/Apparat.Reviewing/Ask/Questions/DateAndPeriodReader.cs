using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Takes the dates and lengths of time out of a question, so that their numbers are not taken for people.</summary>
internal sealed partial class DateAndPeriodReader
{
    private const string Month =
        @"(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|oct(ober)?|nov(ember)?|dec(ember)?)";
    private const int Longest = 1000;

    private static readonly string[] Waiting = ParsedText.Of("wait waited adjourned postponed delayed after").Stems;
    private static readonly string[] Ahead = ParsedText.Of("notice before ahead advance prior warning").Stems;

    private readonly List<DateOnly> _days = [];
    private readonly List<NoticeLength> _spans = [];

    public DateAndPeriodReader(string question, DateOnly today)
    {
        var stems = ParsedText.Of(Day.Replace(question, match => Take(match, today))).Stems.ToList();
        for (var at = 0; at < stems.Count; at++)
        {
            var kind = stems.ElementAtOrDefault(at + 1) switch
            {
                "clear" => DayKind.Clear,
                "work" or "busines" => DayKind.Working,
                "school" or "clas" or "academic" => DayKind.Own,
                "ful" or "calendar" or "whol" => DayKind.Plain,
                _ => (DayKind?)null,
            };
            var unit = stems.ElementAtOrDefault(at + (kind is null ? 1 : 2));
            if (
                (IsOne(stems, at) ? 1 : StemTokenizer.Number(stems[at])) is not { } count
                || unit is not ("day" or "week" or "fortnight" or "month" or "hour" or "year")
            )
                continue;
            if (unit != "year" && count < Longest && !IsTimeSince(stems, at, at + (kind is null ? 1 : 2)))
                _spans.Add(SpanOf(count, unit, kind ?? DayKind.Plain));
            stems.RemoveAt(at);
        }
        Rest = [.. stems];
        if (_spans.Count == 0 && BetweenWeekdays(Rest) is { } days)
            _spans.Add(new(days, DayKind.Plain));
    }

    /// <summary>The stems of the question without those numbers.</summary>
    public string[] Rest { get; }

    /// <summary>The last of the days that are named.</summary>
    public DateOnly? MeetingDay => _days.Count > 0 ? _days.Max() : null;

    /// <summary>The time between two days, or else the only length of time. Of several, nobody can tell which is the notice.</summary>
    public NoticeLength? Period =>
        _days is [var one, var other] ? new(Math.Abs(other.DayNumber - one.DayNumber), DayKind.Plain)
        : _spans.Distinct().ToList() is [var only] ? only
        : null;

    [GeneratedRegex(
        $@"\b(\d{{4}}-\d\d-\d\d|(?<day>\d\d?(st|nd|rd|th)? (of )?{Month}|{Month}\.? \d\d?(st|nd|rd|th)?)(,? (?<year>\d{{4}}))?)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Day { get; }

    // Days of waiting are no days of notice: "we waited ten days", "ten days later".
    private static bool IsTimeSince(List<string> stems, int number, int unit)
    {
        var (before, after) = (stems[Math.Max(0, number - 3)..number], stems.Skip(unit + 1).Take(2).ToList());
        var isNotice = after.Intersect(Ahead).Any();
        return !isNotice && (before.Intersect(Waiting).Any() || after is ["later" or "ago" or "after" or "afterward" or "sinc", ..]);
    }

    // "A week ahead", "the day before".
    private static bool IsOne(List<string> stems, int at) =>
        stems[at] == "a" || (stems[at] == "the" && stems.ElementAtOrDefault(at + 2) == "befor");

    private static NoticeLength SpanOf(int count, string unit, DayKind kind) =>
        unit switch
        {
            "month" => new(count, DayKind.Months),
            "fortnight" => new(14 * count, kind),
            "week" => new(7 * count, kind),
            "hour" => kind == DayKind.Plain ? NoticeLength.OfHours(count) : new(count / 24, kind),
            _ => new(count, kind),
        };

    // "Sent on Monday for a meeting on Thursday". "Next Thursday" could be in either week.
    private static int? BetweenWeekdays(string[] stems)
    {
        string[] week = [.. Enum.GetNames<DayOfWeek>().Select(name => name.ToLowerInvariant())];
        if (stems.Index().Where(stem => week.Contains(stem.Item)).ToList() is not [var sent, var held])
            return null;
        var (between, days) = (
            stems[sent.Index..held.Index],
            (Array.IndexOf(week, held.Item) - Array.IndexOf(week, sent.Item) + week.Length) % week.Length
        );
        var isLater = between[^1] is "next" or "follow";
        var isSameWeek = stems.AsSpan().IndexOf([StemTokenizer.Stem("same"), "week"]) >= 0;
        var isNear = isSameWeek || between[^1] is "that" || between.Intersect(["for", "about", "meet"]).Any();
        return !isNear || isLater != (days == 0) || (stems.Contains("week") && !isSameWeek) ? null
            : isLater ? week.Length
            : days;
    }

    // A day without a year is the next such day; a second one is the one nearest to the first.
    private string Take(Match match, DateOnly today)
    {
        var text = match.Value.Replace(" of ", " ", StringComparison.OrdinalIgnoreCase);
        var hasYear = !match.Groups["day"].Success || match.Groups["year"].Success;
        var days = (hasYear ? [text] : Enumerable.Range(today.Year - 1, 4).Select(year => $"{text} {year}"))
            .Select(full => DateText.Read(full)?.DayFirst)
            .OfType<DateOnly>()
            .OrderBy(day =>
                _days is [var first, ..] ? Math.Abs(day.DayNumber - first.DayNumber)
                : day < today ? 1
                : 0
            )
            .ToList();
        _days.AddRange(days.Take(1));
        return days.Count > 0 ? "then" : match.Value;
    }
}
