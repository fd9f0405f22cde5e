using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>What can be told from words alone: where a sentence ends, and whether a phrase could be a heading.</summary>
internal static partial class ProseHeuristics
{
    private const int LongestHeading = 140;
    private const int MostNamed = 3;
    private const int WordsNamed = 5;

    private static readonly HashSet<string> Verbs = Set(
        "shall may must will can cannot should is are has have means consists comprises elects appoints meets includes decides serves"
    );
    private static readonly HashSet<string> Joiners = Set(
        "a an and as at by for from in into of on or the to with without upon than that if"
    );
    private static readonly HashSet<string> Conditions = Set(
        "when where unless until except provided however otherwise during after before only subject whereas exception exceptions"
    );

    [GeneratedRegex(
        @"^([^:0-9]{1,40}: |(\w+ )?\w+ed (on )?)?([0-9]{1,2}[a-z]* )?([0-9]{1,4}[-/][0-9]{1,2}[-/][0-9]{2,4}|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.?,? ([0-9]{1,2}[a-z]*,? )?(19|20)[0-9]{2})\.?$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        Timeout.Infinite
    )]
    private static partial Regex DateStamp { get; }

    public static HashSet<string> Set(string words) => new(words.Split(' '), StringComparer.OrdinalIgnoreCase);

    public static bool EndsSentence(string text) => SentenceSplitter.EndsSentence(text);

    /// <summary>Whether a list item could follow these words.</summary>
    public static bool EndsPhrase(string text) =>
        EndsSentence(text)
        || OpensList(text)
        || text.EndsWith(';')
        || (LastWord(text) is "and" or "or" or "but" && text[..^LastWord(text).Length] is [] or [.., ';' or ',', ' ']);

    public static bool OpensList(string text) => text is [.., ':' or '—' or '–'] or [.., ':' or ' ' or '-', '-'];

    /// <summary>Whether the last word needs another after it, as "the" does.</summary>
    public static bool BreaksOff(string text) =>
        LastWord(text) is ([>= 'a' and <= 'z', ..] or "The") and var word && Joiners.Contains(word) && !EndsPhrase(text);

    /// <summary>Whether something between these words stands inside a sentence, unlike a logo beside a title or a signature after a colon.</summary>
    public static bool Interrupts(string before, ReadOnlySpan<char> after) =>
        after is [>= 'a' and <= 'z', ..]
            ? before.Length > 0 || HasVerb(after[..Math.Min(after.Length, LongestHeading)].ToString())
            : !EndsPhrase(before) && (HasVerb(before[SentenceStarts(before).LastOrDefault()..]) || BreaksOff(before));

    public static string LastWord(string text) => text[(text.LastIndexOf(' ') + 1)..];

    public static bool HasVerb(string text) =>
        text.Split(' ').Any(word => word is not "May" && Verbs.Contains(word.TrimEnd('.', ':', ',', '—', '-')));

    /// <summary>Whether words name a subject, such as "Removal of directors". "In an emergency" is a condition and belongs to its rule.</summary>
    public static bool IsTopic(string text) =>
        text is [>= 'A' and <= 'Z', _, _, ..]
        && text.Split(' ', 9) is { Length: < 9 } words
        && !Conditions.Contains(words[0])
        && (!Joiners.Contains(words[0]) || (words is ["The", _, ..]))
        && NumberingLabel.Read(text) is null
        && IsHeading(text, isBold: !HasVerb(text));

    /// <summary>Whether words begin a sentence with a subject of its own, unlike "Shall keep the minutes" or "A person who has paid".</summary>
    public static bool IsStatement(string text)
    {
        var words = text.Split(' ', 40);
        var verb = Array.FindIndex(words, word => Verbs.Contains(word.TrimEnd(':', ',')));
        return verb > 0
            && !char.IsLower(text[0])
            && (
                words[verb - 1] is not ("who" or "which" or "that" or "and")
                || words.Skip(verb + 1).Any(word => word is "shall" or "may" or "must")
            );
    }

    /// <summary>The first words of the first few texts, for a notice.</summary>
    public static string Beginnings(List<string> texts) =>
        string.Join(", ", texts.Take(MostNamed).Select(text => $"\"{string.Join(' ', text.Split(' ').Take(WordsNamed))} ...\""))
        + (texts.Count > MostNamed ? $" and {texts.Count - MostNamed} more" : "");

    /// <summary>Whether a line only gives a day, as "Last edited: 4 May 2021" does. It may look like a heading, but names no part.</summary>
    public static bool IsDateStamp(string text) => DateStamp.IsMatch(text);

    public static bool IsCapitals(string text) => !text.Any(char.IsLower);

    /// <summary>Whether words that nothing marks as a heading read like one.</summary>
    public static bool IsHeading(string text, bool isBold)
    {
        if (
            text.Length is 0 or > LongestHeading
            || !char.IsUpper(text[0])
            || text[^1] is ';' or ','
            || LastWord(text) is "and" or "or"
            || BreaksOff(text.TrimEnd(':', '—'))
        )
            return false;
        if (text[^1] == '?')
            return !text.Contains(". ");
        var words = text.Split(' ');
        var isPunctuated = EndsSentence(text) || OpensList(text);
        if (HasVerb(text))
            return !isPunctuated && !Verbs.Contains(words[^1]) && (isBold || IsCapitals(text) || words[0] is "Who" or "How" or "What");
        if (OpensList(text))
            return isBold || IsCapitals(text);
        if (isBold || words.All(word => !char.IsLower(word[0]) || Joiners.Contains(word)))
            return true;
        return isPunctuated
            ? words.Length <= 4
                && !SentenceSplitter.Openers.Contains(words[0])
                && (Joiners.Contains(words[1]) || (words.Length == 2 && !words[0].EndsWith('s')))
            : words.Length <= 9 && !text.Contains(',') && !text.Contains(". ");
    }

    /// <summary>Where the sentences after the first begin.</summary>
    public static IEnumerable<int> SentenceStarts(string text) =>
        SentenceSplitter.Starts(text, next => NumberingLabel.Read(next) is not null);
}
