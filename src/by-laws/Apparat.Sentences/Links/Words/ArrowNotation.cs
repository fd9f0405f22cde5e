using System.Text.RegularExpressions;

namespace Apparat.Sentences;

/// <summary>Rules as people jot them: "chair -> board -> chair". An arrow means "chooses".</summary>
internal static partial class ArrowNotation
{
    private const int MostWordsOfName = 6;

    // Commas within brackets part nothing.
    [GeneratedRegex(@"[,;:](?![^()]{0,200}\))", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Separator { get; }

    /// <summary>The same rules in words. An arrow counts only between names, so "go to Settings -> Members" stays as it is.</summary>
    public static string InWords(string text)
    {
        if (!Arrows.AreIn(text))
            return text;
        var parts = Separator.Split(text.TrimEnd('.', ' '));
        var spelt = Array.ConvertAll(parts, part => Spell(part.Trim()));
        return Array.TrueForAll(spelt, part => part is null)
            ? text
            : $"{string.Join("; ", spelt.Zip(parts, (words, part) => words ?? part.Trim()))}.";
    }

    private static string? Spell(string chain)
    {
        var names = Array.ConvertAll(Arrows.Split(chain), name => name.Trim());
        if (
            names.Length < 2
            || !Array.TrueForAll(names, IsName)
            || Array.Exists(names, name => name.TrimEnd('<').Contains('<', StringComparison.Ordinal))
        )
            return null;

        // No arrow points to the first name, so its term needs a verb of its own.
        var term = names[0].TrimEnd('<')[WithoutBrackets(names[0]).Length..];
        var links = string.Join("; ", names.Zip(names.Skip(1), Link));
        return term.Contains("year", StringComparison.Ordinal) ? $"{WithArticle(WithoutBrackets(names[0]))} serves{term}; {links}" : links;
    }

    // The name before "<->" still has the "<".
    private static string Link(string from, string to) =>
        $"{WithArticle(WithoutBrackets(from))} chooses {WithArticle(to.TrimEnd('<', ' '))}"
        + (from.EndsWith('<') ? $"; {WithArticle(WithoutBrackets(to))} chooses {WithArticle(WithoutBrackets(from))}" : "");

    private static string WithoutBrackets(string name) => name.Split('(')[0].TrimEnd('<', ' ');

    private static string WithArticle(string name) => name.StartsWith("the ", StringComparison.OrdinalIgnoreCase) ? name : $"the {name}";

    private static bool IsName(string name) =>
        LinkTokenizer.Read(WithoutBrackets(name)) is { Length: > 0 and <= MostWordsOfName } words
        && !words.Any(word => word.Is(WordClass.Preposition | WordClass.Condition));
}
