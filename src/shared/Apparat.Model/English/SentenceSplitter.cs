namespace Apparat.Model;

/// <summary>Tells the full stop of a sentence from that of an abbreviation.</summary>
internal static class SentenceSplitter
{
    private static readonly char[] Closers = ['"', '\'', '”', '’', ')', ']'];
    private static readonly HashSet<string> Abbreviations = Set(
        "mr mrs ms dr prof rev st hon e.g i.e cf viz vs v approx incl u.s cal del fla wyo stat ann gen"
    );
    private static readonly HashSet<string> BeforeNumbers = Set(
        "no nos art arts sec secs s ss para paras cl ch p pp reg r c min max jan feb mar apr jun jul aug sep sept oct nov dec inc ltd co corp etc seq"
    );
    private static readonly HashSet<string> NameEndings = Set("inc ltd co corp pty");
    private static readonly HashSet<string> Lettered = Set(
        "article section part chapter paragraph rule schedule appendix annex exhibit class option and or"
    );
    public static readonly HashSet<string> Openers = Set("the a an it its if in no any each every all this these such there they");

    public static bool EndsSentence(string text) => text.TrimEnd(Closers) is [.., '.' or '?' or '!'];

    /// <summary>Where the sentences after the first begin. One may begin with a label in brackets, such as "(b)".</summary>
    public static IEnumerable<int> Starts(string text, Func<string, bool>? isLabel = null)
    {
        for (var stop = text.IndexOfAny(['.', '?', '!']); stop >= 0; stop = text.IndexOfAny(['.', '?', '!'], stop + 1))
        {
            var space = stop + 1;
            while (space < text.Length && Closers.Contains(text[space]))
                space++;
            if (space + 1 >= text.Length || text[space] != ' ')
                continue;
            var start = text.LastIndexOf(' ', stop) + 1;
            var word = text[start..stop].TrimStart('(');
            var before = start > 1 ? text[(text.LastIndexOf(' ', start - 2) + 1)..(start - 1)] : "";
            var end = text.IndexOf(' ', space + 1);
            if (Separates(before, word, end < 0 ? text[(space + 1)..] : text[(space + 1)..end], isLabel))
                yield return space + 1;
        }
    }

    private static bool Separates(string before, string word, string next, Func<string, bool>? isLabel)
    {
        if (Abbreviations.Contains(word) && !(word is "V" && Lettered.Contains(before)))
            return false;
        var isInitials = word is [.., '.', var last] && char.IsLetter(last);
        var isInitial = word is [>= 'A' and <= 'Z'] && !Lettered.Contains(before);
        if (isInitials || isInitial || NameEndings.Contains(word))
            return char.IsUpper(next[0]) && Openers.Contains(next);
        if (BeforeNumbers.Contains(word))
            return char.IsUpper(next[0]) && next.Any(char.IsLower) || next is "A";
        return next.TrimStart('"', '“', '‘', '\'', '(', '[') is [var first, ..]
                && (char.IsUpper(first) || char.IsAsciiDigit(first) || first == '§')
            || (next is ['(', .., ')'] && isLabel?.Invoke(next) == true);
    }

    private static HashSet<string> Set(string words) => new(words.Split(' '), StringComparer.OrdinalIgnoreCase);
}
