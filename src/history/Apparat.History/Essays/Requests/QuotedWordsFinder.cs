using System.Text.RegularExpressions;

namespace Apparat.History;

/// <summary>Finds what a language model quotes. Capitals and punctuation do not count, and "…" stands for a gap.</summary>
internal static partial class QuotedWordsFinder
{
    [GeneratedRegex(@"[\p{L}\p{N}]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Word { get; }

    [GeneratedRegex("[0-9]+([,.][0-9]+)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Figure { get; }

    public static int Count(string text) => Word.Count(text);

    /// <summary>The numbers of a text, without commas.</summary>
    public static IEnumerable<string> Figures(string text) =>
        Figure.Matches(text).Select(figure => figure.Value.Replace(",", "", StringComparison.Ordinal));

    /// <summary>The quoted words as the text itself has them; null if it lacks them.</summary>
    public static string? Find(string quotation, string text)
    {
        var (words, found, next) = (Word.Matches(text).ToArray(), new List<string>(), 0);
        foreach (var piece in quotation.Split(["…", "..."], StringSplitOptions.None).Where(piece => Count(piece) > 0))
        {
            string[] wanted = [.. Word.Matches(piece).Select(word => word.Value)];
            while (next + wanted.Length <= words.Length && !StandAt(next, wanted, words))
                next++;
            if (next + wanted.Length > words.Length)
                return null;
            var (first, last) = (words[next], words[next + wanted.Length - 1]);
            found.Add(text[first.Index..(last.Index + last.Length)]);
            next += wanted.Length;
        }
        return found is [] ? null : string.Join(" … ", found);
    }

    private static bool StandAt(int start, string[] wanted, Match[] words) =>
        wanted.Index().All(word => words[start + word.Index].ValueSpan.Equals(word.Item, StringComparison.OrdinalIgnoreCase));
}
