using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>Reads a line of an agenda: "That the accounts be approved", or "Elect 2 trustees: Ada, Bo, Cy".</summary>
internal static class ItemReader
{
    public const string Offices = @"\b(office|board|committee|council|director|trustee|chair|president|secretary|treasurer)";

    private const string Proposing = @"\b(approv|adopt|accept|receiv|resol|amend|ratif|(vote|motion)\b)|: that\b";
    private const string Report =
        @"^((.* )?(reports?|updates?|remarks|address|presentations?|discussions?)|(reports?|updates?|presentation|discussion) (of|from|on|about) .*"
        + @"|welcome.*|thanks.*|apologies.*|recognitions?|questions|open floor|((any )?other|old|new|general|unfinished) business"
        + @"|a\.?o\.?b\.?|matters arising.*|correspondence|announcements|call to order|(date of (the )?)?next meeting)[.?]?$";

    private static readonly string[] Numbers =
    [
        "one",
        "two",
        "three",
        "four",
        "five",
        "six",
        "seven",
        "eight",
        "nine",
        "ten",
        "eleven",
        "twelve",
    ];

    public static AgendaItem Read(string line)
    {
        var words = Match(line.Trim(), @"^([0-9]{1,3}[.)]\s+|[-*•]\s+)?(motion:\s*)?(?<words>.*)").Groups["words"].Value;
        var election = Match(words, @"^((to )?(re-?)?elect:?|(re-?)?elections?( of| for|:))\s+(?<office>[^:]+)(:(?<names>.*))?$");
        if (!election.Success && !ReadsAsMotion(words) && !IsReport(words))
            election = Match(
                words,
                $@"^(?=[^:]*{Offices})(?![^:]*\b(the|next|upcoming)\b)(?<office>[^:]+) (re-?)?elections?(:(?<names>.*))?$"
            );
        if (!election.Success)
            return MeetingFields.Item.Set(new(), IsReport(words) ? "report" : "motion", words);
        var office = election.Groups["office"].Value;
        return MeetingFields.Item.Set(
            new() { Vote = new() { Places = PlacesIn(office) } },
            new() { ["election"] = office, ["candidates"] = NamesIn(election.Groups["names"].Value) }
        );
    }

    /// <summary>"Ada, Bo and Cy" with one name a line. Semicolons set apart names that have commas.</summary>
    public static string NamesIn(string text) =>
        text.Contains(';')
            ? text.Replace(';', '\n')
            : Regex.Replace(text, @",? and |,(?![0-9]| ?[JS]r\b)", "\n", RegexOptions.None, Regex.InfiniteMatchTimeout);

    /// <summary>The decision that the words of an item point to. It is shown with the item, where a person can choose another.</summary>
    public static string DecisionOf(AgendaItem item, ResolvedMeetingRules rules)
    {
        var subject = item.Subject;
        var id = item.IsElection ? RuleIds.Elect : subject.Decision;
        return subject.IsOfChair && rules.Find($"{id}-chair") is { HasFigure: true } ? $"{id}-chair" : id ?? RuleIds.Ordinary;
    }

    /// <summary>Whether the words of an item put something to a vote, as "That the accounts be approved" and "Adopt the budget" do.</summary>
    public static bool ReadsAsMotion(string words) =>
        BeginsAsMotion(words) || Match(words, Proposing).Success || new MotionSubject(words).Decision is not null;

    public static bool BeginsAsMotion(string words) => Match(words, @"^(that|motion)\b").Success;

    /// <summary>Whether an office may have several holders, as "the Auditors" and "the Committee" do.</summary>
    public static bool IsPlural(string office) =>
        Match(
            office,
            @"^((?! (of|for|to|on|from|at) )[^(,])*(\w[^\Wsu]s|men|people|\b(committee|board|council|executive))\s*($|[(,]| (of|for|to|on|from|at) |[0-9])"
        ).Success;

    /// <summary>Whether some words name a count in which somebody with fewer first choices can win.</summary>
    public static bool IsRanked(string? countedBy) =>
        countedBy is not null
        && Match(countedBy, @"\b(rank|prefer|transfer|alternative|run-?off|round|stv|irv|rcv|condorcet|schulze|borda)").Success;

    /// <summary>Replaces whole words only.</summary>
    public static string ReplaceWords(string text, string words, string by) =>
        Regex.Replace(text, $@"(?<!\w){Regex.Escape(words)}(?!\w)", _ => by, RegexOptions.None, Regex.InfiniteMatchTimeout);

    public static Match Match(string text, string pattern) =>
        Regex.Match(
            text,
            pattern,
            RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.Singleline,
            Regex.InfiniteMatchTimeout
        );

    // What stands in brackets, or after a colon, a comma or a dash, only says who reports or on what.
    private static bool IsReport(string words) =>
        !ReadsAsMotion(words) && Match(Match(words, @"^(?<heading>.+?)(\s*[(:,]| [-–—] | by |$)").Groups["heading"].Value, Report).Success;

    private static int? PlacesIn(string office)
    {
        var number = $"(?<n>[1-9][0-9]?|{string.Join('|', Numbers)})";
        var found = Match(
            office,
            $@"^(up to )?{number} |\b{number} (places|seats|vacancies|posts|positions|to be elected)\b|\(x?{number}x?\)|\s[x×] ?{number}$"
        )
            .Groups["n"]
            .Value;
        return found.Length == 0 ? null
            : int.TryParse(found, CultureInfo.InvariantCulture, out var places) ? places
            : Array.IndexOf(Numbers, found.ToLowerInvariant()) + 1;
    }
}
