using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>The days, months and years in the cells of a list, also among words: "2002–present", "Resigned 3 May 2019".</summary>
/// <param name="table">The list.</param>
/// <param name="dated">Its columns of dates, which together show whether the day or the month comes first.</param>
/// <param name="today">Gives a year of two digits its century.</param>
internal sealed partial class DateCellReader(PeopleTable table, List<PeopleColumn> dated, DateOnly today)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const string Month = @"(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\.?";
    private const string DayOfMonth = "[0-9]{1,2}(st|nd|rd|th)?";
    private const string AnyYear = "([0-9]{4}|'?(?<short>[0-9]{2}))";

    // Databases write "no end" as a year such as 2999.
    private const int LastRealYear = 2200;
    private const long MostUnixSeconds = 10_000_000_000;

    private readonly Dictionary<(string Cell, int YearsAhead), ListedDate[]> _read = [];
    private readonly Lazy<bool?> _isDayFirst = new(() => OrderIn(dated.SelectMany(column => table.Rows.Select(row => row[column]))));

    [GeneratedRegex(
        "(?<![0-9])("
            + $"(?<day>[0-9]{{4}} ?[-/.] ?([0-9]{{1,2}}|{Month}) ?[-/.] ?[0-9]{{1,2}}|[0-9]{{1,2}} ?[-/.] ?[0-9]{{1,2}} ?[-/.] ?{AnyYear}"
            + $"|[0-9]{{4}}[, ]+{Month} {DayOfMonth}(?![, ]+[0-9]{{4}})|{DayOfMonth}[-/. ]*{Month}[-/, ]*{AnyYear}|{Month} ?{DayOfMonth}[, ]+{AnyYear})"
            + $"|(?<month>{Month})([-/, ]*(?<year>[0-9]{{4}})|(-| ')(?<year>[0-9]{{2}}))"
            + "|(?<month>0?[1-9]|1[0-2])[/.-](?<year>[0-9]{4})|(?<year>[0-9]{4})[-/](?<month>0?[1-9]|1[0-2])"
            + "|(?<year>[1-9][0-9]{3})( ?[-–—] ?(?<to>[0-9]{2})(?![-/.]| [a-z]))?"
            + ")(?![0-9])",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex AnyDate { get; }

    // A time of day, and the keys by which web pages sort their tables.
    [GeneratedRegex(
        @"[T ][0-9]{1,2}:[0-9]{2}[0-9:.+Z-]*|^[^!♠]*[!♠]|^0{4,}[0-9-]+-0000|^[0-9]{8}(?=[0-9]{4}[-–—])|\b[0-9]+[ -](years?|days?|months?)\b",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Clutter { get; }

    [GeneratedRegex("(?<=[0-9])(?=[a-z]{3})|(?<=[a-z]{3})(?=[0-9])", Options, Timeout.Infinite)]
    private static partial Regex MissingSpace { get; }

    [GeneratedRegex(@"^(since|from)\b|([-–—]|present|current|incumbent|date|now|today|onwards?)\W*$", Options, Timeout.Infinite)]
    private static partial Regex OpenEnd { get; }

    /// <summary>The first cell with a year of two digits, and how it was read.</summary>
    public string? ShortYearNote { get; private set; }

    public static bool HasDate(string cell) => cell.Any(char.IsAsciiDigit) && AnyDate.IsMatch(Bare(cell));

    /// <summary>"2002–present" is, but a remark with a year in it is not.</summary>
    public static bool IsMainlyDates(string cell) =>
        CellTextReader.WithoutRemarks(cell) is var text
        && HasDate(text)
        && AnyDate.Replace(Bare(text), "").Count(char.IsLetter) <= "incumbent".Length;

    public static bool IsPeriod(string cell) =>
        AnyDate.Matches(Bare(cell)) is [var first, ..] all && (all.Count > 1 || first.Groups["to"].Success || IsOpenEnded(cell));

    /// <summary>The "Holt" of "3 May 2019 Holt"; null if a cell is not a day followed by a name.</summary>
    public static string? NameAfterDay(string cell)
    {
        var text = Bare(cell);
        if (AnyDate.Matches(text) is not [{ Index: 0 } date] || !date.Groups["day"].Success || IsOpenEnded(cell))
            return null;
        return text[date.Length..].Trim() is [var first, _, _, ..] name && char.IsUpper(first) && name.Any(char.IsLower) ? name : null;
    }

    /// <summary>The year of a cell's first date, whichever way its day and month are read; null if it has none.</summary>
    public static int? YearIn(string cell, int latest)
    {
        var match = AnyDate.Match(Bare(cell));
        if (match.Groups["year"].Success)
            return FullYear(match.Groups["year"], latest);
        return DateText.Read(DayIn(match, latest)) is var (dayFirst, monthFirst) ? (dayFirst ?? monthFirst)?.Year : null;
    }

    public static bool IsOpenEnded(string cell) => OpenEnd.IsMatch(Bare(cell));

    /// <summary>None for a cell of words. A year of two digits is at most so many years ahead: nobody is born in 2046.</summary>
    public ListedDate[] In(PersonRow row, PeopleColumn? column, int yearsAhead)
    {
        var cell = row[column];
        if (cell.Length == 0)
            return [];
        if (!_read.TryGetValue((cell, yearsAhead), out var dates))
            _read[(cell, yearsAhead)] = dates = Array.FindAll(Read(row, column!, today.Year + yearsAhead), date =>
                date.First.Year <= LastRealYear
            );
        if (dates is [{ First: var first }] && row.ShowsOnlyAMonth(column!))
            dates = [new(first, first.AddMonths(1).AddDays(-1))];
        return Array.TrueForAll(dates, date => date.First.Year >= 1000) ? dates : throw NoDate(row, column!);
    }

    private static string Bare(string cell)
    {
        var text = CellValueParser.Code(
            CellTextReader.WithoutRemarks(cell) is var outside && outside.Any(char.IsAsciiDigit) ? outside : CellTextReader.Plain(cell)
        );
        if (UnixDay(text) is { } day)
            return DateText.Iso(day);
        var isOneNumber = text.Length is 5 or 8 && text.All(char.IsAsciiDigit);
        return isOneNumber ? DateNormaliser.Plain(text) : ForeignMonths.InEnglish(Clutter.Replace(text, ""));
    }

    // JSON counts seconds or milliseconds from 1970 to a local midnight. An id or a telephone number is seldom a whole hour.
    private static DateOnly? UnixDay(string text)
    {
        if (text.Length is < 8 or > 14 || !long.TryParse(text, CultureInfo.InvariantCulture, out var number) || number % 3600 != 0)
            return null;
        var seconds = Math.Abs(number) > MostUnixSeconds ? number / 1000 : number;
        return Math.Abs(seconds) > MostUnixSeconds ? null : DateOnly.FromDateTime(DateTime.UnixEpoch.AddSeconds(seconds).AddHours(12));
    }

    private static int Number(Group digits) => int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    private static int FullYear(Group digits, int latest) =>
        digits.Length > 2 ? Number(digits) : latest - ((latest - Number(digits)) % 100);

    private static string DayIn(Match match, int latest) =>
        MissingSpace.Replace(
            match.Groups["short"] is { Success: true } year ? $"{match.Value[..^2].TrimEnd('\'')}{FullYear(year, latest)}" : match.Value,
            " "
        );

    private static bool? OrderIn(IEnumerable<string> cells)
    {
        var shown =
            from cell in cells.Distinct()
            from match in AnyDate.Matches(Bare(cell))
            let read = DateText.Read(DayIn(match, LastRealYear))
            where read is (null, _) or (_, null)
            select read.Value.DayFirst is not null;
        return shown.Distinct().ToList() is [var isDayFirst] ? isDayFirst : null;
    }

    private static bool HasStrayDigits(string text) => AnyDate.Replace(text, "").Any(c => c is > '0' and <= '9');

    private TableException NoDate(PersonRow row, PeopleColumn column)
    {
        var others = table.Rows.FindAll(other => other != row && HasStrayDigits(Bare(other[column])));
        var more = others is [] ? "" : $" The same goes for {TableOmissions.Name(others)}.";
        return new(
            $"{row.Place}: \"{CellTextReader.Plain(row[column])}\" under \"{column.Heading}\" is not a date. Write it like 2027-06-30 or 2027, or do without the row.{more}",
            new TableQuestionChoice(
                TableReadingOptions.LeaveOut,
                TableReadingOptions.Spell([row, .. others]),
                others is [] ? "Leave out this row" : "Leave out these rows"
            )
        )
        {
            Row = row,
        };
    }

    private ListedDate[] Read(PersonRow row, PeopleColumn column, int latest)
    {
        if (DateOnly.TryParseExact(row[column], "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var plain))
            return [ListedDate.Of(plain)];
        var (text, dates) = (Bare(row[column]), new List<ListedDate>());
        if (HasStrayDigits(text))
            throw NoDate(row, column);
        foreach (Match match in AnyDate.Matches(text))
        {
            var date = match.Groups["day"].Success ? Day(row, column, DayIn(match, latest)) : MonthOrYear(match, latest);
            dates.Add(date ?? throw NoDate(row, column));
            if (match.Groups["to"].Success && date.First.Year <= LastRealYear)
                dates.Add(ListedDate.OfYear(FullYear(match.Groups["to"], date.First.Year + 99)));
            if (match.Groups["short"].Success || match.Groups["year"].Length == 2)
                ShortYearNote ??= $"Years have two digits: \"{match.Value}\" is read as {date}.";
        }
        return [.. dates];
    }

    private static ListedDate? MonthOrYear(Match match, int latest)
    {
        var (year, month) = (FullYear(match.Groups["year"], latest), match.Groups["month"].Value);
        if (month.Length == 0)
            return ListedDate.OfYear(year);
        return DateText.Span(month.Length > 2 ? $"{month[..3]} {year}" : $"{year}-{month}") is var (first, last) ? new(first, last) : null;
    }

    private ListedDate? Day(PersonRow row, PeopleColumn column, string text)
    {
        if (DateText.Read(text) is not var (dayFirst, monthFirst))
            return null;
        if (dayFirst is null || monthFirst is null || dayFirst == monthFirst)
            return ListedDate.Of((dayFirst ?? monthFirst)!.Value);
        return ListedDate.Of(
            _isDayFirst.Value is { } isDayFirst ? (isDayFirst ? dayFirst : monthFirst).Value : table.Day(row, column, text)
        );
    }
}
