namespace Apparat.Reviewing;

/// <summary>Cites sentences by the numbers that their document prints.</summary>
internal static class PrintedNumbers
{
    /// <summary>The parts that stand side by side, a list each.</summary>
    public static List<List<NumberedDivision>> ListsOf(IEnumerable<NumberedDivision> divisions) =>
        [.. divisions.GroupBy(d => (d.Parent, d.Word, d.Mark, d.Style, d.Prefix)).Select(list => list.ToList())];

    /// <summary>Whether its number is more than that of a list item: "Section 3" or "4.2".</summary>
    public static bool IsCitable(NumberedDivision division) => division.Word.Length > 0 || division.IsDotted;

    /// <summary>Where a sentence stands, in the document's own words: "Article IV, Section 3", or else by its heading.</summary>
    public static string Cite(ImportedSentence sentence) => Cite(sentence, sentence.Clause.Division);

    /// <summary>Where a sentence stands, by another numbered part than the one that the outline gives it.</summary>
    public static string Cite(ImportedSentence sentence, NumberedDivision? part) =>
        (part, sentence.Clause.Headings.LastOrDefault()) switch
        {
            ({ } division, _) when division.Path.Any(IsCitable) => division.Citation,
            ({ } division, { } heading)
                when heading != division.Heading && !sentence.Number.StartsWith(division.Path.Last().Numeral, StringComparison.Ordinal) =>
                $"{division.Citation} under “{heading}”",
            ({ } division, _) => division.Citation,
            (_, { } heading) => $"the section “{heading}”",
            _ => $"the paragraph that begins “{QuantityWording.Opening(sentence.Clause.Text)}”",
        };
}
