using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>What running words say of a seat, as in "Jo Lee, Chair (appointed by the Mayor, term ends 2027)".</summary>
internal sealed partial record SeatPhrases
{
    /// <summary>What comes later in a text is a biography, and tells of other posts.</summary>
    public const int MostLetters = 400;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const int MostWordsOfAStatus = 4;
    private const string Date = $@"({AppointerRemarks.Day}|[0-9]{{1,2}}/[12][0-9]{{3}}|{AppointerRemarks.MonthOrYear})(?![0-9])";
    private const string Verb = "(re-?)?(appointed|nominated|elected|selected|designated|named|chosen)";
    private const string Count = "(one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|[0-9]+)";
    private const string Gap = " | ";

    /// <summary>The appointer, or else a way in such as "Ex officio". Null if the words give neither.</summary>
    public string? By { get; init; }

    public string? From { get; init; }

    public string? TermEnds { get; init; }

    public string? Until { get; init; }

    /// <summary>Words such as "alternate" or "resigned".</summary>
    public string? Status { get; init; }

    /// <summary>The other words, parted at commas, brackets and dashes.</summary>
    public List<string> Rest { get; init; } = [];

    public bool TellsOfASeat => (By ?? From ?? TermEnds ?? Until) is not null;

    public bool NamesAppointer => By is not null && AppointerNameClassifier.Appoints(By);

    [GeneratedRegex(
        $@"\b({Verb}( to the \w+)?( ((on|in) )?(?<from>{Date}),?)? by\b|appoint(ee|ment) of\b|(appointing \w+|appointer|appointment) ?:|{AppointerRemarks.ForeignBy})[: ]*(the )?"
            + $@"(?<by>[^,;|()\[\]]{{2,120}}?)(,? ((on|in) )?(?<from>{AppointerRemarks.Day})| (on|in) (?<from>{Date})"
            + @"|(?=[,;:|()\[\]]| [-–—] |\.?$|(?<=(?-i:\p{Ll}{4}))\. |\.? (terms?|who|qui|through|until|expires?|since|for an?|to (a|fill|serve)|(and )?(confirmed|approved|re-?appointed))\b))",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex ByWhom { get; }

    [GeneratedRegex(
        @"^(the )?(?<by>((?-i:\p{Lu})[\w.&'’/]* (of |the ){0,2}){0,5}?((?-i:\p{Lu})[\w.&/]*|\w+(?=-)))(['’]s?)?[- ](?<verb>appointed|elected|nominated|appointees?|appointments?)"
            + @"( (\w+ )?(members?|directors?|trustees?|seats?|representatives?|positions?))?$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex WhoseSeat { get; }

    [GeneratedRegex(
        $@"^({Count}|(new|recent|joint|direct|current|previous|original|former|public|popular)ly|re|co|self|first|last|date|year|term|current|recent|past|former|new|original|initial|other|all|not|non|vacant|open|empty|the)$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex NoAgent { get; }

    // "Elected staff seat" names a class of seats, which stays apart from other such classes.
    [GeneratedRegex(
        $@"^({Count} )?((?<way>ex.?officio|(\w+ly )?elected)( \w+)?|(?<class>elected( [\w-]+){{1,3}} (seat|member|representative))s?)$",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex OtherWay { get; }

    [GeneratedRegex(
        $@"(\b(start date|from|term)[: ]*)?(?<![0-9/.-])(?<from>{Date}) ?([-–—]|to|through|until) ?((?<to>{Date})|(?<short>[0-9]{{2}})(?![0-9/.-])|present|current)",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Period { get; }

    [GeneratedRegex(
        $@"\b((current )?terms? )?(expir\w*|exp\b\.?|end(s|ing)?|through|thru|until|term( to)?)( date)?[: ]+((on|in|at the end of|end of) )?(?<to>{Date})",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex End { get; }

    [GeneratedRegex(
        $@"\b((member |serving |first )?(since|appointed|elected)|joined|sworn in|(term )?(start(s|ed| date)?|began))[: ]+((on|in) )?(?<from>{Date})",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Start { get; }

    [GeneratedRegex(@"[,;:|()\[\]•·]|\s[-–/]\s|—|–\s|[^\s,;:|()\[\]]*@\S+|https?\S+", Options, Timeout.Infinite)]
    private static partial Regex Between { get; }

    public static bool IsLabelOfAppointer(string line) =>
        line.Split(' ') is [var first, var second]
        && first.Equals("appointing", StringComparison.OrdinalIgnoreCase)
        && second.All(char.IsLetter);

    public static SeatPhrases In(string text)
    {
        text = text.Length > MostLetters ? text[..MostLetters] : text;
        var isTerm = text.Contains("term", StringComparison.OrdinalIgnoreCase);
        var (by, period, end, start) = (Take(ByWhom), Take(Period), Take(End), Take(Start));
        var rest = Between.Split(text).Select(part => part.Trim(' ', '-', '–')).Where(part => part.Any(char.IsLetter)).ToList();
        var from = Said(period, "from");
        var to = Said(period, "to") ?? (Said(period, "short") is { } year && from is [_, _, _, _] ? from[..2] + year : null);
        var whose = rest.Find(part => Whose(part) is not null);
        var status = rest.Find(IsStatus);
        return new()
        {
            By = Said(by, "by") ?? (whose is null ? null : Whose(whose)),
            From = from ?? Said(by, "from") ?? Said(start, "from"),
            TermEnds = Said(end, "to") ?? (isTerm ? to : null),
            Until = isTerm ? null : to,
            Status = status,
            Rest = rest.FindAll(part => part != whose && part != status),
        };

        // Of an appointment and a reappointment, the later counts.
        Match? Take(Regex phrase)
        {
            var last = phrase.Matches(text).LastOrDefault();
            text = last is null ? text : phrase.Replace(text, Gap);
            return last;
        }
    }

    /// <summary>The same with what it leaves open taken from a further line, or from a heading.</summary>
    public SeatPhrases Or(SeatPhrases other) =>
        this with
        {
            By = NamesAppointer || !other.NamesAppointer ? By ?? other.By : other.By,
            From = From ?? other.From,
            TermEnds = TermEnds ?? other.TermEnds,
            Until = Until ?? other.Until,
            Status = Status ?? other.Status,
        };

    private static string? Said(Match? match, string group) => match?.Groups[group] is { Success: true } words ? words.Value.Trim() : null;

    private static bool IsStatus(string part) =>
        part.AsSpan().Count(' ') < MostWordsOfAStatus && (CellTextReader.SaysNoVote(part) || CellTextReader.ReportsLeaving(part));

    /// <summary>The appointer in "Mayor's appointee", or the way in of "Ex officio"; null for other words.</summary>
    private static string? Whose(string part)
    {
        part = CellTextReader.Plain(part).TrimEnd('.');
        if (OtherWay.Match(part) is { Success: true } way)
            return Writing.Capital(Said(way, "class") ?? way.Groups["way"].Value.ToLowerInvariant());
        var words = WhoseSeat.Match(part).Groups;
        if (words["by"].Value is not [_, ..] by || NoAgent.IsMatch(by))
            return null;
        return NonPersonRowWords.In(by) switch
        {
            ["mayoral"] => "Mayor",
            ["gubernatorial"] => "Governor",
            ["presidential"] => "President",
            ["community" or "member"] when words["verb"].Value is "elected" or "Elected" => $"{Writing.Capital(by)}-elected",
            _ => by,
        };
    }
}
