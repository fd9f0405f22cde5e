using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>What a column of a list can be for, and the headings under which publishers have it.</summary>
internal static partial class SeatColumnRoles
{
    public const string From = "from";
    public const string Until = "until";
    public const string TermEnds = "term_ends";
    public const string TermLength = "term_length";
    public const string Service = "service";
    public const string Senior = "senior";
    public const string Born = "born";
    public const string Age = "age";
    public const string Status = "status";
    public const string Leader = "leader";
    public const string ReappointedBy = "reappointed_by";
    public const string Reappointed = "reappointed";
    public const string Recess = "recess";
    public const string Died = "died";
    public const string Title = "title";
    public const string Eligible = "eligible";
    public const string Current = "current";
    public const string Former = "former";
    public const string MiddleName = "middle_name";
    public const string Party = "party";

    /// <summary>"Governor" heads the appointers of a court, but the members of a school's board.</summary>
    public const string Ruler = "ruler";

    /// <summary>"Organisation" may be the body, or a member's employer.</summary>
    public const string Place = "place";

    /// <summary>The year for which a row stands.</summary>
    public const string Edition = "edition";

    /// <summary>The rank of a heading that is not listed.</summary>
    public const int Guessed = 1000;

    private static readonly OrderedDictionary<string, string[]> Usual = UsualHeadings.Of("seats");
    private static readonly OrderedDictionary<string, string[]> Hints = UsualHeadings.Of("seats by stem");
    private static readonly ILookup<string, (string Role, int Rank)> Listed = Usual
        .SelectMany(usual => usual.Value.Select((key, rank) => (Key: key, Entry: (usual.Key, rank))))
        .ToLookup(pair => pair.Key, pair => pair.Entry);

    /// <summary>Those that the user may choose.</summary>
    public static ImmutableArray<string> Chosen { get; } =
    [
        KnownColumnRoles.Name,
        KnownColumnRoles.AppointedBy,
        From,
        Until,
        TermEnds,
        Service,
        KnownColumnRoles.Body,
        Senior,
        Born,
        Status,
        Leader,
        ReappointedBy,
        KnownColumnRoles.MemberId,
        Title,
        Party,
        Eligible,
    ];

    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|#", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Word { get; }

    /// <summary>The roles that a heading can have. A lower rank is a better heading for the role.</summary>
    public static IEnumerable<(string Role, int Rank)> Of(string heading)
    {
        var all = Words(heading);
        var words = all.FindAll(word => word is not ("date" or "year" or "name" or "of" or "the" or "on" or "in" or "dt"));
        var key = string.Concat(words.Count > 0 ? words : all);
        var listed = Listed[key]
            .Concat(
                Listed[
                    key.Replace("dateof", "", StringComparison.Ordinal)
                        .Replace("date", "", StringComparison.Ordinal)
                        .Replace("name", "", StringComparison.Ordinal)
                ]
            );
        var isOfDates = all.Contains("date") || all.Contains("year");
        var fitting = listed.Where(entry => !isOfDates || IsDated(entry.Role) || entry.Role == Edition).Distinct().ToList();
        return fitting.Count > 0 ? fitting : Guess(words).Select(role => (role, Guessed));
    }

    public static bool IsDated(string role) =>
        role is From or Until or TermEnds or Service or Senior or Born or Died or Recess or Reappointed;

    public static bool NamesOneOffice(string heading) =>
        Words(heading).Exists(word => word is "prime" or "advice" || Usual[Ruler].Contains(word));

    /// <summary>Such a column has a few words that recur, but they are neither appointers nor statuses.</summary>
    public static bool IsOfPersonalTraits(string heading) =>
        Has(
            heading,
            "party politic ideolog lean gender sex race ethnic marital nation resid town ward district provinc school profession occupation"
        );

    /// <summary>"Term status" may, and so may "Active" above other marks than yes and no.</summary>
    public static bool MayHeadAStatus(string heading) =>
        Has(heading, "status")
        || (
            Words(heading) is [_, _, ..] words
            && words[0] is "is" or "in" or "still" or "currently"
            && Has(words, "active office serving sitting retired former senior")
        )
        || Of(heading).Any(fit => fit.Role is Current or Former or Eligible && fit.Rank < Guessed);

    public static bool Has(string heading, string stems) => Has(Words(heading), stems);

    private static List<string> Words(string heading) =>
        [.. Word.Matches(CellTextReader.WithoutRemarks(heading)).Select(word => word.Value.ToLowerInvariant())];

    private static bool Has(List<string> words, string stems) => Has(words, stems.Split(' '));

    private static bool Has(List<string> words, string[] stems) =>
        stems.Any(stem => words.Exists(word => word.StartsWith(stem, StringComparison.Ordinal)));

    private static IEnumerable<string> Guess(List<string> words)
    {
        const int MostWords = 6;
        var isSentence = words.Count > MostWords || words.Exists(word => word is "is" or "are" or "shall");
        if (isSentence || Has(words, "party chief previous prior reason id # method length"))
            yield break;
        var namesAgent = Has(
            words,
            "by pope mayor advice under minister authority pres governor appointing reappointing nominating appointer"
        );
        if (namesAgent && Has(words, "reappoint") && !Has(words, "appoint"))
            yield return ReappointedBy;
        else if (namesAgent && Has(words, "appoint appt nominat creat elevat select chosen named designat propos recommend elect"))
            yield return KnownColumnRoles.AppointedBy;
        else if (
            words.Exists(word => word is "prime" || Usual[Ruler].Contains(word))
            && !Has(words, "type current vice status role categor government administration")
        )
            yield return Ruler;
        var isOfAnotherPost = Has(words, "pres chair senior");
        if (!isOfAnotherPost && Hints.FirstOrDefault(hint => Has(words, hint.Value)).Key is { } role)
            yield return role == Until && words.Contains("term") ? TermEnds : role;
    }
}
