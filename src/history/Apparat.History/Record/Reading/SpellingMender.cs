namespace Apparat.History;

/// <summary>Mends typing mistakes by the names and words of a record.</summary>
internal sealed class SpellingMender
{
    public const int ShortestMended = 5;
    private const int ShortestMendedWord = 7;
    private const int LongWord = 8;

    private readonly HashSet<string> _known;
    private readonly HashSet<string> _people;
    private readonly ILookup<char, string> _spellings;

    /// <param name="words">Those of the record, in lower case.</param>
    public SpellingMender(NamedEntityIndex glossary, IEnumerable<string> words)
    {
        var spelt = glossary.Words.Concat(Thesaurus.Words).Concat(words).Where(word => word.Length >= ShortestMended).Distinct().ToList();
        var small = WordClasses
            .Fillers.Concat(WordClasses.Irregular)
            .Concat(WordClasses.Subordinators)
            .Concat(WordClasses.Prepositions)
            .Concat(WordClasses.Light);
        _known = [.. spelt.Concat(small).Select(SentenceToken.Stem)];
        _people = [.. glossary.WordsOfPeople];
        _spellings = spelt.ToLookup(word => word[0]);
    }

    /// <summary>The word as it was probably meant. Only in a name may a consonant be wrong: else it is too often another word.</summary>
    public string Mend(string word)
    {
        var plain = NamedEntityIndex.Plain(word);
        if (
            plain.Length < ShortestMended
            || !plain.All(char.IsLetter)
            || _known.Contains(SentenceToken.Stem(plain))
            || _known.Contains(SentenceToken.Stem(word))
        )
            return word;
        var isName = char.IsUpper(word[0]);
        if (plain.Length < (isName ? ShortestMended : ShortestMendedWord))
            return word;

        var near = _spellings[plain[0]]
            .Where(s => plain.Length >= ShortestMendedWord || _people.Contains(s))
            .Where(s => MayBeMisspelling(plain, s))
            .Order(StringComparer.Ordinal)
            .MinBy(s => Nearest.Edits(s, plain));
        return near is null ? word : (isName ? Writing.Capital(near) : near) + (word.EndsWith("'s", StringComparison.Ordinal) ? "'s" : "");
    }

    private bool MayBeMisspelling(string typed, string known)
    {
        var hasSameShape = Math.Abs(known.Length - typed.Length) <= 1 && (known[1] == typed[1] || known[^1] == typed[^1]);
        return hasSameShape && Nearest.Edits(known, typed) <= MostSlips(typed, known);
    }

    // A word that sounds the same may have a slip, and a long one two. Another sound is allowed only in a name, or where a long word
    // gains or loses a letter.
    private int MostSlips(string typed, string known)
    {
        var isLong = typed.Length >= LongWord;
        if (Sound(known) == Sound(typed))
            return isLong ? 2 : 1;
        return _people.Contains(known) || (isLong && known.Length != typed.Length) ? 1 : 0;
    }

    // The consonants, each once: "speach" and "critisised" sound like "speech" and "criticised".
    private static string Sound(string word) =>
        string.Concat(
            word.Replace('c', 's')
                .Where((letter, at) => !"aeiouy".Contains(letter, StringComparison.Ordinal) && (at == 0 || word[at - 1] != word[at]))
        );
}
