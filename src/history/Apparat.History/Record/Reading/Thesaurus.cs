using System.Collections.Concurrent;

namespace Apparat.History;

/// <summary>The meanings of words and phrases, from <c>thesaurus.txt</c>.</summary>
internal static class Thesaurus
{
    public const int LongestPhrase = 4;

    private static readonly ConcurrentDictionary<string, string> Keys = new(StringComparer.Ordinal);

    private static readonly string[] Lines = EmbeddedText
        .Of(typeof(Thesaurus), "thesaurus.txt")
        .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static readonly Dictionary<string, HashSet<string>> Opposites = Lines
        .Select(line => line.Split(" <> "))
        .SelectMany(words => words, (words, word) => (Word: word, Others: words.Where(other => other != word)))
        .SelectMany(line => line.Others, (line, other) => (line.Word, Other: other))
        .GroupBy(pair => Key(pair.Word), pair => Key(pair.Other))
        .ToDictionary(same => same.Key, same => same.ToHashSet());

    private static readonly Dictionary<string, string[]> Groups = Lines
        .Where(line => line[0] != '#' && line.Contains(':', StringComparison.Ordinal))
        .Select(line => line.Split([':', ','], StringSplitOptions.TrimEntries))
        .ToDictionary(words => words[0]);

    private static readonly (string Text, string Head)[] Entries =
    [
        .. from line in Groups
        from word in line.Value
        from entry in word[0] == '+' ? Groups[word[1..]] : [word.TrimStart('!')]
        select (entry, line.Key),
    ];

    private static readonly Dictionary<string, string[]> Meanings = Entries
        .GroupBy(e => Key(e.Text), e => Key(e.Head.TrimStart('!')))
        .ToDictionary(same => same.Key, same => (string[])[same.Key, .. same]);

    private static readonly HashSet<string> Verbs = [.. Entries.Where(e => e.Head[0] != '!').Select(e => Key(e.Text))];

    private static readonly Dictionary<string, string[]> SecondWords = Meanings
        .Keys.Select(key => key.Split(' '))
        .Where(stems => stems.Length > 1)
        .GroupBy(stems => stems[0], stems => stems[1])
        .ToDictionary(same => same.Key, same => same.ToArray());

    /// <summary>Every word of the file as it is spelt there.</summary>
    public static IEnumerable<string> Words => Entries.SelectMany(e => e.Text.Split(' '));

    public static string Key(string meaning) => Keys.GetOrAdd(meaning, m => string.Join(' ', m.Split(' ').Select(SentenceToken.Stem)));

    public static bool AreOpposite(string[] one, string[] other)
    {
        foreach (var key in one)
        {
            if (!Opposites.TryGetValue(key, out var opposites))
                continue;
            foreach (var meaning in other)
            {
                if (opposites.Contains(meaning))
                    return true;
            }
        }
        return false;
    }

    public static bool Has(string key) => Meanings.ContainsKey(key);

    /// <summary>The second stems of the phrases that begin with a stem.</summary>
    public static string[] Followers(string stem) => SecondWords.TryGetValue(stem, out var second) ? second : [];

    public static bool MayBeVerb(string key) => Verbs.Contains(key);

    /// <summary>The key itself, then its meanings.</summary>
    public static string[] Of(string key) => Meanings.TryGetValue(key, out var meanings) ? meanings : [key];
}
