using Apparat.FactChecking.Reading;

namespace Apparat.FactChecking.Asking;

/// <summary>A line turned into the statement that it asks about.</summary>
/// <param name="Statement">For "who", without its subject.</param>
/// <param name="IsOpen">It asks who or when, so that the rows are the answer.</param>
/// <param name="AsksWho">Each person must be tried as the subject.</param>
internal sealed record QuestionAsStatement(string Statement, bool IsOpen = false, bool AsksWho = false)
{
    public static QuestionAsStatement Of(string line)
    {
        var words = line.TrimEnd('?', ' ').Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return Array.ConvertAll(words, w => w.ToLowerInvariant()) switch
        {
            ["who", _, ..] => new(string.Join(' ', words[1..]), IsOpen: true, AsksWho: true),
            ["when", var verb, ..] when WordClasses.Auxiliaries.Contains(verb) => new(Uninverted(words[1..]), IsOpen: true),
            ["what" or "which", "year", _, ..] => new(Uninverted(words[2..]), IsOpen: true),
            ["in", "what" or "which", "year", _, ..] => new(Uninverted(words[3..]), IsOpen: true),
            ["is" or "was", "it", "true", "that", ..] => new(string.Join(' ', words[4..])),
            ["was" or "were" or "is" or "did", _, ..] => new(Uninverted(words)),
            _ => new(string.Join(' ', words)),
        };
    }

    // "Was Anna Berg elected" becomes "Anna Berg was elected". The subject is taken to end with its last capital, or before a title.
    private static string Uninverted(string[] words)
    {
        var end = Math.Min(words.Length, words.ElementAtOrDefault(1)?.ToLowerInvariant() == "the" ? 3 : 2);
        while (
            end < words.Length
            && (
                words[end] == "and"
                || (
                    char.IsUpper(words[end][0])
                    && words.Skip(end + 1).FirstOrDefault(w => char.IsLower(w[0]) && w != "and") is { } next
                    && !WordClasses.Prepositions.Contains(next)
                    && !WordClasses.Subordinators.Contains(next)
                )
            )
        )
            end++;
        return string.Join(' ', [.. words[1..end], words[0].ToLowerInvariant(), .. words[end..]]);
    }
}
