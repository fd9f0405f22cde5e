namespace Apparat.Scenarios;

/// <summary>A supposition without its grammar: the stems of the words that carry meaning, and how often it is negated.</summary>
internal sealed record QuestionGist(string[] Stems, int Negations)
{
    private static readonly HashSet<string> Negating = WordScanner.Set(
        "not no never without nobody hadnt didnt wasnt werent hasnt havent doesnt dont isnt arent couldnt cant cannot wouldnt refused refuses"
    );

    private static readonly HashSet<string> Fillers = WordScanner.Set(
        "what if had has have having was were is are be been being did does do could can got get gets gotten the a an his her their its "
            + "there of to as at on in into for from with and up just actually really simply ever still even only all both any able "
            + "allowed decided so then much very bit like please um would wouldve"
    );

    // Here a small word decides the meaning.
    private static readonly (string Words, string Means)[] Idioms =
    [
        .. from verb in (string[])["stand", "stands", "stood", "fight", "fights", "fought"]
        from rest in (string[])["up for", "for", "by", "alongside"]
        select ($"{verb} {rest}", "support"),
        ("stood with", "support"),
        ("stands with", "support"),
        ("stand with", "support"),
        ("turned on", "oppose"),
        ("turns on", "oppose"),
        ("gave up on", "not support"),
        ("up on", "against"),
        ("got along", "friends"),
        ("rather than", "instead"),
        .. from verb in (string[])["stop", "stops", "stopped"]
        from doing in (string[])["supporting", "helping", "backing", "working", "opposing", "fighting"]
        select ($"{verb} {doing}", $"not {doing}"),
    ];

    private static readonly (string Words, string Means)[] PaddedIdioms = Array.ConvertAll(Idioms, idiom =>
        ($" {idiom.Words} ", $" {idiom.Means} ")
    );

    public static QuestionGist Of(string text)
    {
        var words = WordsOf(text);
        if (words.Length > 1)
            words = WordsOf(
                PaddedIdioms.Aggregate($" {string.Join(' ', words)} ", (sofar, idiom) => sofar.Replace(idiom.Words, idiom.Means))
            );
        return new([.. words.Where(w => !Fillers.Contains(w) && !Negating.Contains(w)).Select(Stem)], words.Count(Negating.Contains));
    }

    public static string[] WordsOf(string text) => [.. WordScanner.Words(text).Select(word => word.Replace("'", ""))];

    private static string Stem(string word) => word is "dead" or "death" ? "die" : Stemmer.Stem(word);
}
