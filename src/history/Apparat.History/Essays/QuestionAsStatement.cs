namespace Apparat.History;

/// <summary>Turns a question into the statement that it asks about.</summary>
internal static class QuestionAsStatement
{
    /// <summary>Null unless the line asks for a date.</summary>
    public static string? OfDate(string line)
    {
        var words = Words(line);
        return Array.ConvertAll(words, w => w.ToLowerInvariant()) switch
        {
            ["when", var verb, ..] when WordClasses.Auxiliaries.Contains(verb) => Uninverted(words[1..]),
            ["what" or "which", "year", _, ..] => Uninverted(words[2..]),
            ["in", "what" or "which", "year", _, ..] => Uninverted(words[3..]),
            _ => null,
        };
    }

    /// <summary>Null unless the line asks yes or no.</summary>
    public static string? OfYesOrNo(string line)
    {
        var words = Words(line);
        return Array.ConvertAll(words, w => w.ToLowerInvariant()) switch
        {
            ["is" or "was", "it", "true", "that", ..] => string.Join(' ', words[4..]),
            ["was" or "were" or "is" or "did", _, ..] => Uninverted(words),
            _ => null,
        };
    }

    private static string[] Words(string line) => line.TrimEnd('?', ' ').Split(' ', StringSplitOptions.RemoveEmptyEntries);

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
