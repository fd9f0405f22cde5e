namespace Apparat.Seats;

/// <summary>What a list says of itself, above its headings or in its remarks.</summary>
internal static class ListLegendReader
{
    private static readonly string[] Denials = ["no", "not", "non", "cannot", "without", "t", "never", "ineligible"];
    private static readonly string[] Conditions = [.. Stems("except unless if until after than")];
    private static readonly string[] PlainGrant =
    [
        .. Stems("note all and only also members may can do are entitled eligible to have has a one each vote voting rights"),
    ];

    /// <summary>From "Key: A = attended; P = proxy". A mark whose meaning is not understood has null.</summary>
    public static Dictionary<string, AttendanceMark?> Marks(PeopleTable table)
    {
        var marks = new Dictionary<string, AttendanceMark?>(StringComparer.OrdinalIgnoreCase);
        foreach (
            var entry in table.Remarks.SelectMany(remark =>
                remark.Split([";", ",", "|", "  ", ". ", ":", "(", ")"], StringSplitOptions.None)
            )
        )
        {
            var parts = entry.Split('=', StringSplitOptions.TrimEntries);
            if (
                parts is [var words]
                && words.Split(' ', 2) is [var code, var means]
                && IsCode(code, means)
                && AttendanceMarkReader.Usual(means) is { } meant
            )
                marks[code] = meant;
            // Where only a space parts the entries, the last word before each sign is the next mark.
            for (var at = 1; at < parts.Length; at++)
            {
                var meaning = string.Join(' ', parts[at].Split(' ').SkipLast(at + 1 < parts.Length ? 1 : 0));
                if (parts[at - 1].Split(' ')[^1] is [_, ..] mark && meaning.Length > 0)
                    marks[mark] = AttendanceMarkReader.Usual(meaning);
            }
        }
        return marks;
    }

    /// <summary>From "Juniors have no vote" or "Only full members may vote". Null if nothing is said of this kind of member.</summary>
    public static VotingStatus? StandingOf(PeopleTable table, string kind)
    {
        var own = Stems(kind).Where(word => word != "member").ToList();
        foreach (var words in OnVoting(table).Where(_ => own.Count > 0))
        {
            var denies = words.Overlaps(Denials);
            if (words.Overlaps(Conditions))
                return null;
            if (words.IsSupersetOf(own) && denies)
                return VotingStatus.Guest;
            // There are many ways to withhold a vote, so only a plain sentence grants one.
            if (words.IsSupersetOf(own))
                return words
                    .Except(own)
                    .Except(PlainGrant)
                    .All(word => VotingStatusWords.Of(word) is VotingStatus.Member or VotingStatus.Unclear)
                    ? VotingStatus.Member
                    : null;
            if (words.Contains("only") && !denies && !words.Contains("one") && VotingStatusWords.Of(kind) == VotingStatus.Unclear)
                return VotingStatus.Guest;
        }
        return null;
    }

    /// <summary>From "All attended unless marked".</summary>
    public static bool TakesAllAsPresent(PeopleTable table) =>
        table
            .Remarks.Select(NonPersonRowWords.In)
            .Any(words => words is [.., "all" or "everyone", "present" or "attended", "unless", "marked" or "noted"]);

    /// <summary>True for "one vote per plot" under that heading, false for "one vote per tenant", and null if the list says neither.</summary>
    public static bool? GivesAVoteToEach(PeopleTable table, PeopleColumn holding) =>
        OnVoting(table).FirstOrDefault(words => words.IsSupersetOf(["one", "per"])) switch
        {
            null => null,
            var words when words.Overlaps(["member", "person", "owner", "tenant", "holder"]) => false,
            var words => words.Overlaps(Stems(holding.Heading)) ? true : null,
        };

    // "PX proxy" needs no sign, and neither does "A attended". "NO proxy" and "A proxy must be signed" are no keys.
    private static bool IsCode(string word, string meaning) =>
        word.Length <= 2
        && word.All(char.IsUpper)
        && (AttendanceMarkReader.Usual(word) is null || (word.Length == 1 && !meaning.Contains(' ')));

    private static IEnumerable<HashSet<string>> OnVoting(PeopleTable table) =>
        table
            .Remarks.SelectMany(remark =>
                remark.Replace("vote,", "vote;").Replace("attend but", "attend and").Split([";", ".", " but "], StringSplitOptions.None)
            )
            .Select(clause => Stems(clause).ToHashSet())
            .Where(words => words.Overlaps(["vote", "voting"]));

    private static IEnumerable<string> Stems(string text) => NonPersonRowWords.In(text).Select(word => word.TrimEnd('s'));
}
