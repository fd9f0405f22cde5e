namespace Apparat.Training.Essays;

/// <summary>An essay with a label for each sentence: right, wrong, opinion or disputed.</summary>
internal sealed record LabelledEssay(string Name, (string Text, string Label)[] Sentences)
{
    /// <summary>Reads a table with a header line and the columns essay, label and sentence.</summary>
    /// <exception cref="FormatException">A line has no known label or no sentence.</exception>
    public static List<LabelledEssay> In(string file) =>
        [
            .. File.ReadLines(file)
                .Index()
                .Skip(1)
                .Where(line => line.Item.Trim().Length > 0)
                .Select(line =>
                    line.Item.Split('\t') is [var essay, ("right" or "wrong" or "opinion" or "disputed") and var label, var text]
                        ? (Essay: essay, Sentence: (text, label))
                        : throw new FormatException($"{file}, line {line.Index + 1}: write the essay, a known label and the sentence.")
                )
                .GroupBy(row => row.Essay, (name, rows) => new LabelledEssay(name, [.. rows.Select(row => row.Sentence)])),
        ];

    /// <summary>The paragraphs of a plain text that name somebody of the case. All their sentences count as right.</summary>
    public static IEnumerable<LabelledEssay> OfProse(string file, ClauseFactChecker finder) =>
        from paragraph in File.ReadAllText(file).Split("\n\n")
        where finder.People.Any(person => paragraph.Contains(person.Title, StringComparison.Ordinal))
        select new LabelledEssay(file, [.. EssaySentenceSplitter.Of(paragraph).Select(sentence => (sentence, "right"))]);

    public List<ReadSentence> Read(ClauseFactChecker finder)
    {
        var reader = new SentenceSequenceChecker(finder);
        return [.. Sentences.Select(s => new ReadSentence(s.Text, s.Label, reader.Read(s.Text)))];
    }
}

internal sealed record ReadSentence(string Text, string Label, CheckedSentence Checked);
