using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Model;

/// <summary>Days as people and spreadsheets write them.</summary>
internal static partial class DateText
{
    private const int FirstSerial = 1;
    private const int LastSerial = 73_050;
    private static readonly DateOnly SerialZero = new(1899, 12, 30);
    private static readonly string[] Months = CultureInfo.InvariantCulture.DateTimeFormat.MonthNames[..12];

    /// <summary>The day or the two days that a text can stand for; null for what is no day.</summary>
    /// <returns>The day if the day of the month stands first, and if the month does; they agree where there is one reading.</returns>
    public static (DateOnly? DayFirst, DateOnly? MonthFirst)? Read(string text)
    {
        text = text.Trim();
        if (Exact(text, "yyyy-MM-dd") is { } plain)
            return One(plain);
        if (text.Contains(':', StringComparison.Ordinal) && Time().Match(text) is { Success: true } time)
            text = text[..time.Index].TrimEnd();
        if (!text.Any(char.IsLetter) && Figures().Match(text) is { Success: true } figures)
        {
            var (a, b, c) = (Number(figures, "a"), Number(figures, "b"), Number(figures, "c"));
            if (figures.Groups["a"].Length == 4)
                return figures.Groups["c"].Length <= 2 ? One(Day(a, b, c)) : null;
            if (figures.Groups["a"].Length > 2 || figures.Groups["c"].Length != 4)
                return null;
            // With dots nobody writes the month first.
            return figures.Groups["sign"].ValueSpan is "." ? One(Day(c, b, a)) : Either(Day(c, b, a), Day(c, a, b));
        }
        var words = text.Split([' ', ',', '.', '-', '/'], StringSplitOptions.RemoveEmptyEntries);
        return words is [var first, var second, var third] ? One(Named(first, second, third)) : null;
    }

    /// <summary>What was probably meant by what is no day: the first one of a year or a month, or the day a spreadsheet keeps as a number.</summary>
    public static DateOnly? Meant(string text) =>
        Exact(text.Trim(), "yyyy", "yyyy-MM") is { } day ? day
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var serial) && serial is >= FirstSerial and <= LastSerial
            ? SerialZero.AddDays(serial)
        : null;

    /// <summary>Whether a text is a day with a year of two digits, which may be of either century.</summary>
    public static bool HasShortYear(string text) => ShortYear().IsMatch(text.Trim());

    /// <summary>A day as messages write it, so that nobody can take the month for the day.</summary>
    public static string Said(DateOnly day) => day.ToString("d MMMM yyyy", CultureInfo.InvariantCulture);

    public static string MonthOf(DateOnly day) => day.ToString("MMMM yyyy", CultureInfo.InvariantCulture);

    public static string Iso(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>The days of a year, a month or a day. A day that could be either of two, as 03/04/2025, is not read.</summary>
    public static (DateOnly First, DateOnly Last)? Span(string text)
    {
        if (Exact(text, "yyyy") is { } year)
            return (year, new DateOnly(year.Year, 12, 31));
        if (Exact(text, "yyyy-M", "MMMM yyyy", "MMM yyyy") is { } month)
            return (month, month.AddDays(DateTime.DaysInMonth(month.Year, month.Month) - 1));
        return Read(text) is var (a, b) && (a ?? b) is { } day && day == (b ?? a) ? (day, day) : null;
    }

    private static DateOnly? Exact(string text, params string[] formats) =>
        DateOnly.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : null;

    private static (DateOnly?, DateOnly?)? One(DateOnly? day) => day is null ? null : (day, day);

    private static (DateOnly?, DateOnly?)? Either(DateOnly? dayFirst, DateOnly? monthFirst) =>
        dayFirst is null && monthFirst is null ? null : (dayFirst, monthFirst);

    private static DateOnly? Named(string first, string second, string third) =>
        Month(second) is > 0 and var month
            ? first.Length == 4
                ? Day(Figure(first), month, Figure(third))
                : third.Length == 4
                    ? Day(Figure(third), month, Figure(first))
                    : null
            : third.Length == 4
                ? Day(Figure(third), Month(first), Figure(second))
                : null;

    // January, Jan, Sept.
    private static int Month(string word) =>
        word.Length < 3 ? 0 : Array.FindIndex(Months, m => m.StartsWith(word, StringComparison.OrdinalIgnoreCase)) + 1;

    // 3, 03, 3rd.
    private static int Figure(string word) =>
        int.TryParse(
            word.Length > 2 && word[^2..].ToLowerInvariant() is "st" or "nd" or "rd" or "th" ? word[..^2] : word,
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
            : 0;

    private static int Number(Match match, string group) =>
        int.Parse(match.Groups[group].ValueSpan, NumberStyles.None, CultureInfo.InvariantCulture);

    private static DateOnly? Day(int year, int month, int day) =>
        year is >= 1 and <= 9999 && month is >= 1 and <= 12 && day >= 1 && day <= DateTime.DaysInMonth(year, month)
            ? new DateOnly(year, month, day)
            : null;

    [GeneratedRegex(
        @"^(?<a>[0-9]{1,4}) ?(?<sign>[-/.]) ?(?<b>[0-9]{1,2}) ?[-/.] ?(?<c>[0-9]{1,4})\.?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex Figures();

    // A spreadsheet adds the time of day to days that have none.
    [GeneratedRegex(
        @"[T ] ?[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)?( ?[APap][Mm])?(Z|[-+][0-9]{2}:?[0-9]{2})?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex Time();

    [GeneratedRegex(
        @"^[0-9]{1,2}[-/. ]+([0-9]{1,2}|[A-Za-z]{3,9})[-/. ]+'?[0-9]{2}$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex ShortYear();
}
