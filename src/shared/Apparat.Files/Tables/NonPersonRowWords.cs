namespace Apparat.Files;

/// <summary>The words by which sums, headings and remarks differ from names. Many are surnames too, so one alone seldom decides.</summary>
internal static class NonPersonRowWords
{
    private const int LongestName = 6;

    private static readonly HashSet<string> Sums = WordScanner.Set(
        "total totals subtotal subtotals grandtotal sum summe gesamt totaal altogether headcount quorum quorate turnout"
    );

    private static readonly HashSet<string> Counted = WordScanner.Set(
        "count number all members membership owners people persons attendees present absent apologies excused attendance attending proxies "
            + "guests visitors votes shares units lots seats weight entitlement percentage percent average overall represented majority eligible"
    );

    private static readonly HashSet<string> Fillers = WordScanner.Set(
        "grand sub no of the in by for and or on is not room person proxy voting needed required reached met issued capital share roll list page carried forward"
    );

    private static readonly HashSet<string> Groups = WordScanner.Set(
        "members membership officers trustees directors delegates owners tenants residents shareholders councillors judges governors representatives "
            + "participants attendees guests visitors observers speakers apologies absent present attendance proxies section committee "
            + "commission violins violas cellos sopranos altos tenors basses baritones juniors seniors adults students associates alternates substitutes volunteers "
            + "parents teachers families honorary lapsed resigned former waiting applicants continued"
    );

    private static readonly HashSet<string> GroupsOrSurnames = WordScanner.Set(
        "board staff soprano alto tenor bass baritone strings brass woodwind percussion men women ladies junior senior youth executive guest visitor other others "
            + "block building floor ward branch region district division group team class zone wing table area phase "
            + "north south east west central northern southern eastern western upper lower ground first second third"
    );

    private static readonly HashSet<string> Things = WordScanner.Set(
        "house court street road lane avenue close terrace tower estate side end choir club society association council chapter department "
            + "office faculty school parish county squad crew voices players year new late agm meeting list register sheet"
    );

    private static readonly HashSet<string> Posts = WordScanner.Set(
        "chair chairman chairwoman chairperson co vice president secretary treasurer clerk director trustee member officer commissioner "
            + "mayor governor chancellor representative liaison manager chief executive deputy"
    );

    private static readonly HashSet<string> Honorifics = WordScanner.Set("mr mrs ms dr prof professor rev sir dame hon cllr councillor");

    private static readonly HashSet<string> Surnames = WordScanner.Set("ward lane bass guest west north wing senior");

    private static readonly HashSet<string> RemarkOpeners = WordScanner.Set(
        "printed signed signature note notes nb key legend source sources updated exported generated prepared compiled checked certified "
            + "respectfully submitted please date dated meeting end confidential copyright report list register version"
    );

    private static readonly HashSet<string> SentenceWords = WordScanner.Set(
        "only vote is are was were has have must please by at as to if updated denotes means indicates"
    );

    /// <summary>The runs of letters, in small letters.</summary>
    public static string[] In(string text) =>
        string.Create(text.Length, text, static (letters, text) =>
            {
                for (var i = 0; i < text.Length; i++)
                    letters[i] = char.IsLetter(text[i]) ? char.ToLowerInvariant(text[i]) : ' ';
            })
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>"Total", but also "Total Fitness Ltd".</summary>
    public static bool MentionsASum(string[] words) => Array.Exists(words, Sums.Contains);

    /// <summary>"Total shares" or "Number present", with no word that could be a name.</summary>
    public static bool OnlyCount(string[] words) =>
        Array.TrueForAll(words, word => Sums.Contains(word) || Counted.Contains(word) || Fillers.Contains(word))
        && !Array.TrueForAll(words, Fillers.Contains);

    /// <summary>"Life members" or "Block A", but not "A. Block" or "Jo Ward (staff)".</summary>
    public static bool IsGroup(string text)
    {
        var words = In(text.Split('(')[0].Split(',')[0].Split(" - ")[0]);
        var isPlace = words is [[_, _, ..], ..] && Array.TrueForAll(words, word => word.Length == 1 || GroupsOrSurnames.Contains(word));
        return Array.Exists(words, Groups.Contains) || (isPlace && !text.Contains(','));
    }

    /// <summary>"Alumni" or "Past members", but not "Past and present members" or "Alumni Council".</summary>
    public static bool HeadsPastMembers(string heading) =>
        In(heading) is var words
        && (words is [.., "alumni"] || words.Any(word => word is "former" or "past" or "previous" or "emeritus" or "emeriti"))
        && !words.Any(word => word is "present" or "current");

    /// <summary>"Printed 3 March", "x = present", "Page 2" or a sentence. What follows a name in brackets does not make it one.</summary>
    public static bool IsRemark(string text)
    {
        var start = text.TrimStart('(').Split('(')[0].Split(" - ")[0];
        var words = In(start);
        if (words is [] or ["page"] or ["page", "of"])
            return text.Any(char.IsDigit);
        var isFootnote =
            text is ['*' or '†' or '‡', ' ', ..] || (!char.IsLetterOrDigit(text[0]) && char.IsLower(text.First(char.IsLetter)));
        var isSentence =
            start.Split(' ').Any(SentenceWords.Contains) || start.Split(' ').Count(word => word is [>= 'a' and <= 'z', ..]) >= LongestName;
        var opensARemark = RemarkOpeners.Contains(words[0]) && !start.Split(' ')[0].EndsWith(',');
        return isFootnote || isSentence || opensARemark || start.Contains('=');
    }

    /// <summary>Whether the cells are the parts of a sentence between its commas.</summary>
    public static bool AreASentence(string[] cells) =>
        cells is [_, .., [>= 'a' and <= 'z', .., '.' or ':' or '!' or '?']] && cells.Sum(cell => cell.AsSpan().Count(' ')) >= LongestName;

    /// <summary>"Oak House" or "Parks Board", which may also be somebody's name.</summary>
    public static bool MayBeAThing(string[] words) =>
        !(words is [_, var last] && Surnames.Contains(last))
        && Array.Exists(words, word => Things.Contains(word) || GroupsOrSurnames.Contains(word));

    /// <summary>The row that a form gives as a pattern.</summary>
    public static bool IsAnExample(string[] words) =>
        words is ["e", "g", _, _, ..] or ["eg" or "example" or "sample" or "test", ..] or [_, _, "example"];

    public static bool IsPost(string word) => Posts.Contains(word);

    /// <summary>"Vice Chair" or "Cllr Dr", with no name.</summary>
    public static bool IsATitle(string text) => Array.TrueForAll(In(text), word => IsPost(word) || Honorifics.Contains(word));

    public static bool IsLikeAFullName(string text) =>
        text.Split(' ') is [[var first, ..], .., [var last, ..]]
        && char.IsUpper(first)
        && char.IsUpper(last)
        && !IsGroup(text)
        && !MayBeAThing(In(text));

    public static bool IsAPageNumber(string text) => text is ['P' or 'p', .., >= '0' and <= '9'] && In(text) is ["page", "of"];

    public static bool IsVacancy(string text) => In(text).Any(word => word is "vacant" or "vacancy" or "unfilled");
}
