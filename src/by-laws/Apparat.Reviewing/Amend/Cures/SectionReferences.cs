namespace Apparat.Reviewing;

/// <summary>Finds the sections to which a sentence refers, by their numbers or by their headings.</summary>
internal static class SectionReferences
{
    private static readonly string[] Pointers = ["section", "see", "under"];

    public static IEnumerable<DocumentSection> In(PlannedSentence sentence, IEnumerable<DocumentSection> sections)
    {
        var numbers = CitedNumber.In(sentence.Text, "").ToList();
        return sections.Where(section =>
            NamesHeading(sentence.Text, section.Heading)
            || (section.Part is { } part && numbers.Exists(cited => Means(cited, part, sentence.Section.Part)))
        );
    }

    private static bool NamesHeading(string text, string heading) =>
        heading.Length > 0
        && text.Contains(heading, StringComparison.Ordinal)
        && (
            text.Contains($"“{heading}", StringComparison.Ordinal)
            || text.Contains($"\"{heading}", StringComparison.Ordinal)
            || text.Contains($"{heading} section", StringComparison.OrdinalIgnoreCase)
            || Pointers.Any(word => text.Contains($"{word} {heading}", StringComparison.OrdinalIgnoreCase))
        );

    // "Section 3" may be that of the same article, and "Article IV" takes in all its sections.
    private static bool Means(CitedNumber cited, NumberedDivision part, NumberedDivision? from)
    {
        var whole = part.IsDotted ? part.Numeral.Split('.') : [.. part.Path.Reverse().Select(outer => outer.Numeral)];
        if (
            cited is { Target: ReferencedDocument.AnotherDocument, Numerals.Length: 1 }
            && !part.Path.Any(outer => outer.Word == cited.Word)
        )
            return false;
        var isSibling = cited.Word == part.Word && !part.IsDotted && from?.Parent == part.Parent;
        var namesOuter = part.Path.Last().Word is "" || part.IsDotted || cited.Word == part.Path.Last().Word || cited.Numerals.Length > 1;
        var isBare = cited.Numerals.Length < whole.Length && cited.Word != part.Path.Last().Word;
        return (isSibling && AreSame(cited.Numerals[0], part.Numeral))
            || (namesOuter && !isBare && cited.Numerals.Zip(whole).All(pair => AreSame(pair.First, pair.Second)));
    }

    private static bool AreSame(string one, string other) =>
        ClauseNumerals
            .Read(one)
            .Select(meaning => meaning.Value)
            .Intersect(ClauseNumerals.Read(other).Select(meaning => meaning.Value))
            .Any();
}
