using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>Parts an appointer's name from the date and the remark that a cell may add to it.</summary>
internal static partial class AppointerRemarks
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const int MostWordsOfAName = 12;
    private const int WordsOfAStory = 4;
    private const int DigitsOfADate = 4;

    // Every date gets the form of a year in brackets, which ends one appointer's name and may be followed by the next.
    private const string AnyYear = " (0000)";
    private const string Month = @"(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?\.?";
    private const string DayOfMonth = "[0-9]{1,2}(st|nd|rd|th)?";
    public const string Day = $"(({DayOfMonth} {Month}|{Month} {DayOfMonth}),? [0-9]{{4}}|[0-9]{{1,4}}[./-][0-9]{{1,2}}[./-][0-9]{{2,4}})";
    public const string MonthOrYear = $"({Month},? )?[12][0-9]{{3}}";

    /// <summary>"Appointed by the" in French, Spanish, Portuguese, Italian and German.</summary>
    public const string ForeignBy =
        @"((nommé|désigné)e?s? par (l[ea] |l['’])?|(nombrad|designad|nomead|indicad)[oa]s? (por( el| la)?|pel[oa]) "
        + @"|(nominat|designat)[oa] (da(l|lla)? |dall['’])|(ernannt|berufen|entsandt) (vom|von( der)?|durch( den| die| das)?) )";
    private const string Preposition = "(on|in|since|as of|effective) ";

    [GeneratedRegex(
        $@"(?<=[\p{{L}}.)])( ?\(({Preposition})?({Day}|{MonthOrYear})\)"
            + $@"|([\s,;:–—-]{{1,3}}(({Preposition})?{Day}|{Preposition}{MonthOrYear})|(, | [–—-] |\n){MonthOrYear})(?![0-9–-]))",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex Date { get; }

    [GeneratedRegex(
        @"(?<=\w)[ ,;:(–—-]+(re-?(appointed|appointment|elected|nominated)|renewed|\w+ term)( in| on)?[ 0-9./-]*\)?$|^(re-?)?(appointed|nominated) by |^"
            + ForeignBy,
        Options,
        Timeout.Infinite
    )]
    private static partial Regex OnTheTerm { get; }

    [GeneratedRegex(@"(?<=\S)(?<date> \([0-9]{4}\))?((?<mark> ?[,;:(\n—] ?| [–-] )| )(?=\p{L})", Options, Timeout.Infinite)]
    private static partial Regex Gap { get; }

    [GeneratedRegex(
        @"^((on|in|at|to|for|after|with|upon|as|during|under) (?!(the |an? )?\p{Lu})|(and )?[a-z-]+(ed|ing)\b.|(who|which|but|qui|que|che) )",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Clause { get; }

    [GeneratedRegex(
        @"^(?!(d[aeiou]|del|de[nr]|dos|v[ao]n|bin|al|el|l[ae]|and) )\p{Ll}\S* ",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex SmallWords { get; }

    // Such a remark may name another appointer, or say that this one has left.
    [GeneratedRegex(
        @"\b(then|later|former|previous|ex|advice|recommendation|nomination|proposal|behalf)\b|(?<!(confirmed|approved|ratified|vacated|held|left) )\bby\b|; (?-i:\p{Lu})",
        Options,
        Timeout.Infinite
    )]
    private static partial Regex MayMatter { get; }

    /// <summary>"Holt (0000)" for "Holt on 3 May 2020, to fill a vacancy". <see cref="CellTextReader.Name"/> drops the year.</summary>
    public static string Without(string cell)
    {
        // A cell that names no appointer may go on to tell the member's story.
        if (cell.Split([" — ", " – "], 2, StringSplitOptions.TrimEntries) is [[_, ..] way, _] && !AppointerNameClassifier.Appoints(way))
            return way;
        var text = OnTheTerm.Replace(DateCellReader.NameAfterDay(cell) ?? cell, "");
        text = text.Count(char.IsAsciiDigit) >= DigitsOfADate ? Date.Replace(text, AnyYear) : text;
        // In "Faculty (directly elected)", the remark is what matters.
        return
            AppointerNameClassifier.Appoints(text)
            && Gap.Matches(text).Take(MostWordsOfAName).FirstOrDefault(gap => OpensARemark(text, gap)) is { } end
            ? text[..end.Index]
            : text;
    }

    private static bool OpensARemark(string text, Match gap)
    {
        var (name, remark, mark) = (text[..gap.Index], text[(gap.Index + gap.Length)..], gap.Groups["mark"].Value);
        var isWithinBrackets = name.AsSpan().Count('(') > name.AsSpan().Count(')');
        var isOneOfSeveral = mark.Contains('(') && (name + remark).TrimEnd(')').Contains(')');
        if (isWithinBrackets || isOneOfSeveral || !remark.Contains(' ') || MayMatter.IsMatch(remark))
            return false;
        var isPerson = AppointerNameClassifier.IsPerson(name);
        if (mark.Length == 0 && !gap.Groups["date"].Success)
            return isPerson && name.Split(' ') is [_, .., var last] && !IsSmall(last) && Clause.IsMatch(remark);
        var isStory = mark.AsSpan().ContainsAny("(–—-") && remark.Split(' ').Length >= WordsOfAStory && remark.Split(' ').Any(IsSmall);
        return Clause.IsMatch(remark) || (isPerson && !IsSmall(name) && (SmallWords.IsMatch(remark) || isStory));
    }

    private static bool IsSmall(string word) => word is [>= 'a' and <= 'z', ..];
}
