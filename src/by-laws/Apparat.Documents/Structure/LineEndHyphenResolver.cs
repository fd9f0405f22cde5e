using Apparat.Documents.Formats;

namespace Apparat.Documents.Structure;

/// <summary>Tells "direc-/tors" from "two-/thirds", with the document itself as the dictionary.</summary>
internal sealed class LineEndHyphenResolver(List<ExtractedLine> lines)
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

    public bool KeepsHyphen(string line, string next)
    {
        words ??= new(
            lines.SelectMany((l, i) => l.Text.Split(Signs).Skip(i > 0 && EndsInHyphen(lines[i - 1].Text) ? 1 : 0)),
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
