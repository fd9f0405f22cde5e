using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Brings the dates of published files into a form that the reader of tables takes.</summary>
internal static partial class DateNormaliser
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking | RegexOptions.IgnoreCase;

    [GeneratedRegex(@"^(mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? +|(T|,? +(at +)?)[0-9]{1,2}:[0-9]{2}.*$", Options)]
    private static partial Regex WeekdayOrTime { get; }

    [GeneratedRegex("^(?<year>(19|20)[0-9]{2})((?<month>[01][0-9])(?<day>[0-3][0-9])| (?<month>[01]?[0-9]) (?<day>[0-3]?[0-9]))$", Options)]
    private static partial Regex Compact { get; }

    [GeneratedRegex(
        @"[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]{1,2}[./][0-9]{1,2}[./][0-9]{4}|[0-9]{1,2} [a-z]{3,9} [0-9]{4}|[a-z]{3,9}\.? [0-9]{1,2}, [0-9]{4}",
        Options
    )]
    private static partial Regex InAText { get; }

    /// <summary>For a cell that is known to be a date, which a spreadsheet may keep as a number of five digits. 3/7 and 03/07 become the same.</summary>
    public static string Plain(string cell) =>
        CellValueParser.Code(cell) is { Length: 5 } number && DateText.Meant(number) is { } day
            ? DateText.Iso(day)
            : string.Join('/', Written(cell).Split('/').Select(part => part is [>= '1' and <= '9'] ? $"0{part}" : part));

    public static bool HasShortYear(string cell) => DateText.HasShortYear(Bare(cell));

    public static bool IsDay(string cell) =>
        cell.Length is >= 6 and <= 50 && cell.Any(char.IsAsciiDigit) && DateText.Read(Written(cell)) is not null;

    /// <summary>The same for a day, a month or a year.</summary>
    public static bool IsDate(string cell) => IsDay(cell) || DateText.Span(Plain(cell)) is { Last.Year: < 2200 };

    /// <summary>The day in a heading such as "Budget (2023-06-01)"; empty if there is none.</summary>
    public static string In(string heading) =>
        IsDay(heading) ? heading : InAText.Matches(heading).Select(m => m.Value).FirstOrDefault(IsDay, "");

    // Without weekday and time. A year of two digits is taken to lie between 1950 and 2049.
    private static string Written(string cell)
    {
        var day = Bare(cell);
        return DateText.HasShortYear(day) ? $"{day[..^2].TrimEnd('\'')}{(day[^2] < '5' ? "20" : "19")}{day[^2..]}" : day;
    }

    private static string Bare(string cell) =>
        Compact.Replace(WeekdayOrTime.Replace(CellValueParser.Code(cell), ""), "${year}-${month}-${day}");
}
