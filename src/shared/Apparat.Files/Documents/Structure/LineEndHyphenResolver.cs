namespace Apparat.Files;

/// <summary>Tells "direc-/tors" from "two-/thirds", with the document itself as the dictionary.</summary>
internal sealed class LineEndHyphenResolver(List<string> lines)
{
    private static readonly char[] Signs = [' ', '.', ',', ';', ':', '(', ')', '"', '“', '”'];
    private static readonly HashSet<string> FirstHalves = ProseHeuristics.Set(
        "vice non self by bye one two three four five six twenty thirty forty fifty sixty seventy eighty ninety"
    );
    private static readonly HashSet<string> SecondHalves = ProseHeuristics.Set(
        "elect elected election officio opt opted chair chairs year month day"
    );

    private HashSet<string>? words;

    public static bool EndsInHyphen(string line) => line is [.., var letter, '-'] && char.IsLetterOrDigit(letter);

    /// <summary>The words of a few lines that stand by themselves, such as a heading in the margin.</summary>
    public static string Joined(IEnumerable<string> lines)
    {
        var filled = lines.Where(line => line.Length > 0).ToList();
        var hyphenation = new LineEndHyphenResolver(filled);
        return string.Concat(filled.Select((line, at) => at + 1 < filled.Count ? Before(line, filled[at + 1]) : line));

        string Before(string line, string next) =>
            !EndsInHyphen(line) ? line + " "
            : hyphenation.KeepsHyphen(line, next) ? line
            : line[..^1];
    }

    public bool KeepsHyphen(string line, string next)
    {
        words ??= new(
            lines.SelectMany((l, i) => l.Split(Signs).Skip(i > 0 && EndsInHyphen(lines[i - 1]) ? 1 : 0)),
            StringComparer.OrdinalIgnoreCase
        );
        var (first, second) = (line[(line.LastIndexOfAny(Signs) + 1)..^1], next.Split(Signs, 2)[0]);
        if (words.Contains($"{first}-{second}") || char.IsDigit(first[^1]))
            return true;
        return !words.Contains(first + second)
            && (
                !char.IsLower(next[0])
                || FirstHalves.Contains(first)
                || SecondHalves.Contains(second)
                || (first.Length > 3 && second.Length > 3 && words.Contains(first) && words.Contains(second))
            );
    }
}
