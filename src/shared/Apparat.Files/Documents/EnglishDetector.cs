namespace Apparat.Files;

/// <summary>Tells English from other languages by their most common words.</summary>
internal static class EnglishDetector
{
    private const int MostLines = 1000;
    private const int FewestLetters = 100;
    private const int MostWordsPerArrow = 40;

    private static readonly HashSet<string> English = ProseHeuristics.Set(
        "the of and to shall be by or may must are with elects appoints elect appoint chooses choose picks pick runs elected appointed"
    );

    private static readonly (string Name, HashSet<string> Words)[] Others =
    [
        ("German", ProseHeuristics.Set("der die das und ist von mit wird den dem durch")),
        ("French", ProseHeuristics.Set("le les et est du par une sont au pour dans")),
        ("Spanish", ProseHeuristics.Set("el los las y por una será sus del")),
        ("Italian", ProseHeuristics.Set("il di che è della dei sono gli dal")),
        ("Portuguese", ProseHeuristics.Set("os do da em não uma dos pelo ao")),
        ("Dutch", ProseHeuristics.Set("het een van wordt zijn door voor worden")),
    ];

    /// <summary>In English by-laws a few words make up about a quarter of the text.</summary>
    public static bool IsEnglish(List<string> words) => 20 * words.Count(English.Contains) >= Math.Max(1, words.Count);

    /// <summary>Why by-laws need a language model; null if they are in English.</summary>
    public static DocumentException? FindProblem(ExtractedLineCollector extraction) =>
        LanguageOf(extraction) is { } name
            ? extraction.Refusal(
                DocumentProblem.OtherLanguage,
                $"{(name.Length > 0 ? $"seems to be in {name}" : "has no English sentences")}, and Apparat reads only English by itself: use a translation, or a language model (apparat rules DOCUMENT --request)"
            )
            : null;

    /// <summary>Refuses a text in another language that it knows.</summary>
    public static void RefuseOthers(ExtractedLineCollector extraction)
    {
        if (LanguageOf(extraction) is [_, ..] name)
            throw extraction.Refusal(
                DocumentProblem.OtherLanguage,
                $"seems to be in {name}, and Apparat reads only English: use a translation"
            );
    }

    // Null for English or arrows, and empty for a language that it does not know.
    private static string? LanguageOf(ExtractedLineCollector extraction)
    {
        var step = (extraction.Lines.Count / MostLines) + 1;
        var lines = extraction.Lines.Where((_, i) => i % step == 0).Select(line => line.Text).ToList();
        var words = lines.SelectMany(line => line.Split(' ')).ToList();
        if (IsEnglish(words) || words.Sum(word => word.Count(char.IsLetter)) < FewestLetters)
            return null;
        var (name, count) = Others
            .Select(language => (language.Name, Count: words.Count(language.Words.Contains)))
            .MaxBy(found => found.Count);
        if (12 * count >= words.Count)
            return name;
        var isJottedInArrows = MostWordsPerArrow * lines.Sum(CountArrows) >= words.Count;
        return isJottedInArrows ? null : "";
    }

    // An arrow that opens a line is a bullet.
    private static int CountArrows(string line) => Arrows.Split(line).SkipLast(1).Count(before => before.Any(char.IsLetter));
}
