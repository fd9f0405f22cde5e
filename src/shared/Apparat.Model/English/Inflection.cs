namespace Apparat.Model;

/// <summary>Singular and plural, and "a" or "an".</summary>
internal static class Inflection
{
    private static readonly HashSet<string> NoPlurals = WordScanner.Set(
        "as has was its does always whereas besides ours theirs themselves"
    );
    private static readonly HashSet<string> OnlyEndInMen = WordScanner.Set("bremen carmen yemen omen regimen specimen");
    private static readonly HashSet<string> Prepositions = WordScanner.Set("of on for at in to by from with without against under ex");

    public static string Plural(string noun) =>
        noun switch
        {
            [.., not ('a' or 'e' or 'i' or 'o' or 'u'), 'y'] => noun[..^1] + "ies",
            [.., 'm', 'a', 'n'] => noun[..^2] + "en",
            [.., 's' or 'x'] or [.., 'c' or 's', 'h'] => noun + "es",
            _ => noun + "s",
        };

    // Verbs lose their -s by the same rule as nouns.
    public static string Singular(string word) =>
        word switch
        {
            [.., 's' or 'u' or 'i', 's'] => word,
            _ when word is not [_, _, .., 's'] || NoPlurals.Contains(word) => word,
            [_, _, .., 'i', 'e', 's'] => word[..^3] + "y",
            [.., 's', 's', 'e', 's'] or [.., 'c' or 's', 'h', 'e', 's'] or [.., 'x' or 'o', 'e', 's'] => word[..^2],
            _ => word[..^1],
        };

    /// <summary>The noun before the first preposition decides: "Members at Large" are many, a "Committee on Elections" is one.</summary>
    public static bool IsPlural(string name)
    {
        var noun = Head(Head(name.Split(" (")[0], ' '), '-');
        return noun is [.., not ('s' or 'u' or 'i'), 's']
            || noun.ToLowerInvariant() is ([.., 'm', 'e', 'n'] or "alumni" or "children") and var odd && !OnlyEndInMen.Contains(odd);
    }

    public static string Article(string noun) => "AEIOUaeiou".Contains(noun[0], StringComparison.Ordinal) ? "an" : "a";

    private static string Head(string name, char between) =>
        name.Split(between).TakeWhile((word, i) => i == 0 || !Prepositions.Contains(word.ToLowerInvariant())).Last();
}
