using System.Globalization;

namespace Apparat.History;

/// <summary>Reads times: "on 3 April 1922", "from 1918 to 1925", "in the late 1920s", "that year". Vague ones are taken generously.</summary>
internal static class TimePhraseReader
{
    private static readonly string[] Months =
    [
        .. CultureInfo.InvariantCulture.DateTimeFormat.MonthNames[..12].Select(m => m.ToLowerInvariant()),
    ];

    /// <summary>The days, months and years that a text names.</summary>
    public static IEnumerable<Stretch> DatesIn(string text)
    {
        string[] words = [.. WordScanner.Tokens(text.ToLowerInvariant())];
        for (var at = 0; at < words.Length; at++)
        {
            if (At(words, at) is not ({ Days: { } days }, var end))
                continue;
            yield return days.First;
            if (days.Last is { } last)
                yield return last;
            at = end - 1;
        }
    }

    /// <summary>The time that starts at a word of a sentence in lower case, and the word after it.</summary>
    public static (TimePhrase Time, int End)? At(string[] words, int start)
    {
        DaysWord? said = words[start] switch
        {
            "in" or "on" or "during" or "of" or "around" or "at" or "throughout" => DaysWord.In,
            "from" or "since" => DaysWord.From,
            "between" => DaysWord.Between,
            "until" or "till" or "untill" => DaysWord.Until,
            "before" => DaysWord.Before,
            "after" or "beyond" => DaysWord.After,
            "by" => DaysWord.By,
            _ => null,
        };
        var (how, at) = words.AsSpan(start) is ["up", "to" or "until", ..]
            ? (DaysWord.Until, start + 2)
            : (said ?? DaysWord.In, said is null ? start : start + 1);
        if (
            words.AsSpan(at) is ["the", "year", ..] or ["the", "same", "year", ..]
            && Point(words, Array.IndexOf(words, "year", at) + 1) is not null
        )
            at = Array.IndexOf(words, "year", at) + 1;
        if (Point(words, at) is not var (first, last, end))
            return EndWithoutYear(words, at, said is not null) is { } after ? (new(Days: null), after) : null;
        var joins =
            Word(words, end) is "to" or "-" or "–"
            || (Word(words, end), how) is ("and", DaysWord.Between) or ("until" or "till", DaysWord.From);
        if (last is null && joins && Point(words, end + 1) is var (second, _, further) && first.From <= second.Until)
            (last, end) = (second, further);
        var days =
            last is not { } until ? new Days(how == DaysWord.Between ? DaysWord.In : how, first)
            : how is DaysWord.From or DaysWord.Between ? new(how == DaysWord.From ? DaysWord.FromTo : how, first, until)
            : new(how, new(first.From, until.Until));
        return (new(days, IsRough: words[start] == "around"), end);
    }

    /// <summary>Every time has such a word.</summary>
    public static bool IsOfTime(string word) =>
        (word.Length >= 4 && char.IsAsciiDigit(word[0]))
        || Month(word) > 0
        || word is "year" or "years" or "month" or "day" or "spring" or "summer" or "autumn" or "winter";

    private static string Word(string[] words, int at) => at < words.Length ? words[at] : "";

    // "In October of that year", "that winter", "the following January", "by the end of the next year".
    private static int? EndWithoutYear(string[] words, int at, bool hasPreposition)
    {
        if (words.AsSpan(at) is ["the", "end" or "start" or "beginning" or "spring" or "summer" or "autumn", "of", ..])
            return EndOfRelative(words, at + 3);
        if (Month(Word(words, at)) > 0 && hasPreposition)
            return (Word(words, at + 1) == "of" ? EndOfRelative(words, at + 2) : null) ?? at + 1;
        var next = words.AsSpan(at) switch
        {
            ["that", ..] => at + 1,
            ["the", "following" or "next", ..] => at + 2,
            _ => words.Length,
        };
        var isMonth = Month(Word(words, next)) > 0 && Point(words, next) is null;
        return isMonth || Word(words, next) is "spring" or "summer" or "autumn" or "winter" or "month"
            ? next + 1
            : EndOfRelative(words, at);
    }

    private static int? EndOfRelative(string[] words, int at) =>
        words.AsSpan(at) switch
        {
            ["that" or "this", "year", ..] => at + 2,
            ["that" or "the", "same", "year" or "month" or "day", ..] => at + 3,
            ["the", "next" or "following" or "previous", "year", ..] or ["the", "year", "after", "." or "," or "and", ..] => at + 3,
            [var count, "year" or "years", "later" or "earlier", ..]
                when count == "a" || (NumberWords.Value(count) ?? Figure(count, 2)) > 0 => at + 3,
            _ => null,
        };

    // A day, month, season, year or decade; or two years, as in "1927-28".
    private static (Stretch First, Stretch? Last, int End)? Point(string[] words, int at)
    {
        if (Word(words, at) == "the")
            at++;
        var part = Word(words, at);
        if (
            part
            is "early"
                or "late"
                or "mid"
                or "end"
                or "start"
                or "beginning"
                or "middle"
                or "spring"
                or "summer"
                or "autumn"
                or "fall"
                or "winter"
        )
        {
            return Point(words, Word(words, at + 1) is "of" or "-" or "in" ? at + 2 : at + 1) is var (whole, last, after)
                ? (last is { } to ? new(whole.From, to.Until) : Part(whole, part), null, after)
                : null;
        }
        var (day, month) = (Day(Word(words, at)), 0);
        if (day > 0)
            at += Word(words, at + 1) == "of" ? 2 : 1;
        if ((month = Month(Word(words, at))) > 0)
        {
            at++;
            if (day == 0 && (day = Day(Word(words, at))) > 0)
                at++;
            if (Word(words, at) is "," or "of" or ".")
                at++;
        }
        else if (day > 0)
            return null;
        var text = Word(words, at).Replace("'", "", StringComparison.Ordinal);
        if (text.Length < 4 || Figure(text[..4], 4) is not (>= 1000 and < 2200 and var year))
            return null;
        // "1922 November", but not "the 1917 October Revolution".
        if (month == 0 && text.Length == 4 && Month(Word(words, at + 1)) is > 0 and var late && EndsPhrase(Word(words, at + 2)))
            return (Stretch.Of(year, late), null, at + 2);
        if (month > 0)
            return (
                day > 0 && day <= DateTime.DaysInMonth(year, month) ? Stretch.Of(new DateOnly(year, month, day)) : Stretch.Of(year, month),
                null,
                at + 1
            );
        if (text.Length == 4)
            return Word(words, at + 1) == "–" && Figure(Word(words, at + 2), 2) > 0
                ? Years(year, words[at + 2], at + 3)
                : (Stretch.Of(year), null, at + 1);
        if (text[4..] == "s")
            return (new(Stretch.Of(year).From, Stretch.Of(year + 9).Until), null, at + 1);
        if (text.Length == 10 && DateText.Span(text) is var (iso, _))
            return (Stretch.Of(iso), null, at + 1);
        return text[4] is '-' or '/' ? Years(year, text[5..], at + 1) : null;
    }

    private static bool EndsPhrase(string next) =>
        !next.Any(char.IsLetterOrDigit) || WordClasses.Pronouns.Contains(next) || WordClasses.Coordinators.Contains(next);

    private static (Stretch, Stretch?, int)? Years(int first, string ending, int end)
    {
        var figure = Figure(ending, 4);
        var last =
            first
            - (
                first
                % (
                    ending.Length == 1 ? 10
                    : ending.Length == 2 ? 100
                    : 10_000
                )
            )
            + figure;
        return last > first && last < 2200 ? (Stretch.Of(first), Stretch.Of(last), end) : null;
    }

    private static Stretch Part(Stretch whole, string part)
    {
        var (from, until) = part switch
        {
            "start" or "beginning" => (0, 0.2),
            "early" => (0, 0.55),
            "mid" or "middle" => (0.25, 0.8),
            "late" or "end" => (0.5, 1),
            "spring" => (0.12, 0.5),
            "summer" => (0.35, 0.75),
            "winter" => (-0.15, 1.2),
            _ => (0.65, 1),
        };
        var days = whole.Until.DayNumber - whole.From.DayNumber;
        return new(whole.From.AddDays((int)(from * days)), whole.From.AddDays((int)(until * days)));
    }

    private static int Month(string word) =>
        word.Length < 3
            ? 0
            : Array.FindIndex(Months, m => m == word || (word.Length <= 4 && m.StartsWith(word, StringComparison.Ordinal))) + 1;

    private static int Day(string word) =>
        Figure(word is [_, .., 's' or 'n' or 'r' or 't', 't' or 'd' or 'h'] ? word[..^2] : word, 2) is <= 31 and var day ? day : 0;

    private static int Figure(string word, int mostDigits) =>
        word.Length <= mostDigits && int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
