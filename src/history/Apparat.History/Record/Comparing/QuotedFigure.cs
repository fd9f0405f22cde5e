namespace Apparat.History;

/// <summary>Quotes a date or number as its text has it.</summary>
internal static class QuotedFigure
{
    private static readonly HashSet<string> Leading = WordScanner.Set("in on of at during throughout from since by until till");

    public static string Of(SentenceToken figure, string text)
    {
        string[] words = [.. figure.Text.Split(' ').SkipWhile(word => Leading.Contains(word.ToLowerInvariant()))];
        var quoted = string.Join(' ', HasArticleOfNoun(words) ? words[1..] : words);
        return QuotedWordsFinder.Find(quoted, text) ?? quoted;
    }

    // "The 1917 revolution", but not "the 1920s", "the end of 1925" or "the year 1917".
    private static bool HasArticleOfNoun(string[] words) =>
        words is ["the" or "The", not "year", ..] && !words.Contains("of") && !words[^1].EndsWith('s');
}
