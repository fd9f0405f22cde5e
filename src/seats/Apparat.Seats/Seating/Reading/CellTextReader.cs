using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>What the words in a cell of a list say.</summary>
internal static partial class CellTextReader
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    [GeneratedRegex(@"\[(note |nb |n |fn )?\w{1,3}\]|\[citation needed\]|[*†‡§¹²³⁰⁴-⁹\p{Cf}]|[\p{Cc}-[\s]]", Options, Timeout.Infinite)]
    private static partial Regex Footnote { get; }

    [GeneratedRegex(@"\([^()]*\)|\[[^\[\]]*\]", Options, Timeout.Infinite)]
    private static partial Regex Remark { get; }

    [GeneratedRegex(@" ?\((born |b\. ?)?[0-9]{4}[^()]*\)", Options, Timeout.Infinite)]
    private static partial Regex Years { get; }

    [GeneratedRegex(
        @"\b(vacant|vacancy|vacancies|unfilled)\b|^\W*(open|empty|tb[acd]|to be \w+)( seat| position)?\W*$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Vacancy { get; }

    [GeneratedRegex(
        @"^\W*$|^(none|unknown|not (known|applicable|available)|n\.a|n / a|nat$|(re)?assignment|operation of law)\b",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Nobody { get; }

    [GeneratedRegex(
        @"^\W*(former|past|previous|inactive|resigned|retired|deceased|dead|died|removed|left|ended|terminated|replaced|historic(al)?|stepped down)\b",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Departure { get; }

    [GeneratedRegex(
        @"^(active|present|current(ly)?|sitting|serving|incumbent|hold(ing)?.?over|in office|filled)\b",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Presence { get; }

    [GeneratedRegex(
        @"^((re-?)?(appointed|elected)|confirmed|acting|interim|voting|regular|full|member|(vice.)?chair\w*|ex.?officio)( (member|rep\w*|[0-9]{4}))?$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex KindOfSeat { get; }

    [GeneratedRegex(@"^(pending|nominee|nominated|applicant|withdrawn|rejected|declined|not confirmed)\b", Options, Timeout.Infinite)]
    private static partial Regex Candidacy { get; }

    [GeneratedRegex(
        @"^senior( status|( circuit| district)? judges?)?$|^supernumerary|^emerit\w+( (trustee|director|member|regent)s?)?$|\b(trustee|director|member|regent|chair\w{0,6})s? emerit"
            + @"|\bnon.?vot(ing|ers?)\b|\b(no|without( a)?) vote\b|\balternates?\b|^observers?$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex NoVote { get; }

    [GeneratedRegex(
        @"\b(board|commission|committee|court|council|authority|panel|tribunal|circuit|task force)\b",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex BodyWord { get; }

    [GeneratedRegex(
        @"\b(still|present|current|incumbent|serving|sitting|active|in office|now|to date|ongoing|open|life|indefinite|permanent|pleasure|at will|officio|co-?termin|concurrent|until|no (fixed |set )?(end|term|expir|limit)|hold.?over|tb[acd])",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex NoEnd { get; }

    [GeneratedRegex(@"^\W*(resigned|deceased|died|removed|left|(stepped|stood) down)\b", Options, Timeout.Infinite)]
    private static partial Regex Leaving { get; }

    [GeneratedRegex(@"^(until|till|to|through|ends|exp\w*)\b", Options, Timeout.Infinite)]
    private static partial Regex UpTo { get; }

    [GeneratedRegex(
        @"^(?<count>[0-9]{1,3}|[a-z]+) (vacancies|(vacant|unfilled) \w+s\b)|(vacancies\W+|\s\(?[x×] ?)(?<count>[0-9]{1,3})\)?$"
            + @"|\((?<count>[a-z]+|[0-9]{1,3}(?= ))( seats| posts| positions)?\)$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex SeveralVacancies { get; }

    [GeneratedRegex(@"^(?<count>[1-9][0-9]?|[a-z]+)[ -]?(y|yrs?|years?|(?<months>months?))?$", Options, Timeout.Infinite)]
    private static partial Regex Length { get; }

    /// <summary>The months in "6", "six years" or "18 months"; null for other words.</summary>
    public static int? Months(string cell)
    {
        var parts = Length.Match(cell.Trim()).Groups;
        return QuantitySyntax.TryWhole(parts["count"].Value, out var count) && count is > 0 and < 100
            ? count * (parts["months"].Success ? 1 : 12)
            : null;
    }

    /// <summary>On one line, without footnote marks.</summary>
    public static string Plain(string cell) => VoteReader.OnOneLine(Footnote.Replace(cell, ""));

    /// <summary>The same without years of life or of office.</summary>
    public static string Name(string cell) => Years.Replace(Plain(cell), "");

    public static string WithoutRemarks(string cell) => Plain(Remark.Replace(cell, " "));

    public static bool IsVacant(string cell) => Vacancy.IsMatch(cell);

    public static bool IsBlank(string cell) =>
        cell.Length == 0 || Nobody.IsMatch(cell) || (cell.Length < 5 && CellValueParser.IsMissing(cell));

    public static bool SaysGone(string cell) => cell.Length > 0 && Departure.IsMatch(cell);

    /// <summary>Narrower than <see cref="SaysGone"/>: beside a name, "past" or "retired" may speak of another post.</summary>
    public static bool ReportsLeaving(string cell) => Leaving.IsMatch(cell);

    public static bool SaysUntil(string cell) => UpTo.IsMatch(cell);

    public static int? NumberOfVacancies(string cell) =>
        SeveralVacancies.Match(cell).Groups["count"] is { Success: true } words
        && QuantitySyntax.TryWhole(words.Value.ToLowerInvariant(), out var count)
            ? count
            : null;

    public static bool SaysSitting(string cell) => cell.Length > 0 && Presence.IsMatch(cell);

    /// <summary>"Elected" or "Acting" says how somebody sits, and casts no doubt on it.</summary>
    public static bool NamesKindOfSeat(string cell) => KindOfSeat.IsMatch(cell) || SaysSitting(cell);

    public static bool SaysNoEnd(string cell) => NoEnd.IsMatch(cell);

    public static bool SaysNotSeated(string cell) => cell.Length > 0 && Candidacy.IsMatch(cell);

    public static bool SaysNoVote(string cell) => cell.Length > 0 && NoVote.IsMatch(cell);

    public static bool NamesBody(string cell) => BodyWord.IsMatch(cell);

    public static bool? YesOrNo(string cell) => cell.Length > 0 && CellValueParser.YesOrNo(cell) is { } value ? value > 0 : null;
}
