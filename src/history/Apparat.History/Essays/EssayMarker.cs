namespace Apparat.History;

/// <summary>Sets the record beside the sentences of an essay, finds the causes that it argues, and asks what could come next.</summary>
internal static class EssayMarker
{
    private const int LongestTitle = 4;

    private static readonly string[] Tasks = AnalysedEssaySentence.Phrases(
        "explain,evaluate,assess,discuss,analyse,examine,compare,describe,write,account for,why,how,to what extent"
    );

    public static MarkedEssay Mark(FactFinder finder, EssayMaterial material, IReadOnlyList<string> paragraphs, CancellationToken cancel)
    {
        var (reader, datelines) = (new SentenceSequenceReader(finder), new DateHeadingTracker(finder.Lexer));
        var sentences = paragraphs
            .Select(paragraph => EssaySentenceSplitter.Of(paragraph).ToList())
            .SelectMany((texts, number) => texts.Select(text => (Paragraph: number, Text: text, Neighbours: texts.Count - 1)))
            .ToList();
        var differences = new DifferenceFinder(finder);
        var lines = sentences.ConvertAll(sentence =>
        {
            cancel.ThrowIfCancellationRequested();
            var read = reader.Read(datelines.Dated(EssaySentenceSplitter.WithoutLabel(sentence.Text), sentence.Neighbours));
            return new AnalysedEssaySentence(sentence.Paragraph, read, MarkedSentence.Of(sentence.Text, read, differences.In(read)));
        });

        var title = CountTitleLines(lines);
        var (facts, myths) = (new MatchingFactFinder(finder), new MythAnswerFinder(finder));
        lines =
        [
            .. lines
                .Select((line, at) => line with { IsTitle = at < title })
                .GroupBy(line => line.Paragraph)
                .SelectMany(paragraph => WithFactsToCompare(paragraph, facts, myths, cancel)),
        ];
        var argued = new ArguedCauseFinder(lines, finder);
        ImmutableArray<CauseTreatmentInEssay> causes = [.. finder.Textbook.Causes.Zip(material.Causes, argued.Weigh)];
        return new(
            [.. lines.GroupBy(l => l.Paragraph, (_, same) => same.Select(l => l.Marked).ToImmutableArray())],
            new EssayAdviceWriter(new(lines), causes, [.. material.Defeats], finder).All()
        )
        {
            Causes = [.. causes.OrderBy(cause => cause.Material.Card ?? int.MaxValue)],
        };
    }

    // A paragraph shows each fact once, unless another of its sentences has a date or figure to compare with it.
    private static IEnumerable<AnalysedEssaySentence> WithFactsToCompare(
        IEnumerable<AnalysedEssaySentence> paragraph,
        MatchingFactFinder facts,
        MythAnswerFinder myths,
        CancellationToken cancel
    )
    {
        var shown = new HashSet<RecordedFact>();
        foreach (var line in paragraph)
        {
            cancel.ThrowIfCancellationRequested();
            // A general fact could seem to support a myth, so the answer to it takes that place, each time that the myth is told.
            if (!line.IsQuestion && myths.For(line.Read.Tokens, line.Marked.Text) is [_, ..] answers)
            {
                yield return line with
                {
                    Marked = line.Marked with { ToCompare = answers, RepeatsMyth = true },
                };
                continue;
            }
            var matching = line is { IsTitle: false, IsQuestion: false, Marked.NeedsChecking: false } ? facts.For(line.Read) : [];
            var isRepeat = !matching.IsEmpty && !shown.Add(matching[0]) && !line.HasFigure;
            yield return isRepeat ? line : line with { Marked = line.Marked with { ToCompare = matching } };
        }
    }

    // A title has no full stop, sets a task, or asks: "'The post explains it.' Do you agree? (16 marks)". It may follow a heading.
    private static int CountTitleLines(List<AnalysedEssaySentence> lines)
    {
        var paragraphs = lines.GroupBy(l => l.Paragraph, (_, same) => same.ToList()).ToList();
        return paragraphs switch
        {
            [[{ IsProse: false, IsQuestion: false }], [{ IsQuestion: true }], [_, _, ..], ..] => 2,
            [[var only], _, ..] when !only.IsProse => 1,
            [{ Count: <= LongestTitle } first, _, ..] when first.Exists(SetsTask) && first.Count(l => l.IsProse && !SetsTask(l)) < 2 =>
                first.Count,
            [[_, { IsQuestion: true }]] => 2,
            _ => lines is [{ IsQuestion: true }, ..] ? 1 : 0,
        };

        static bool SetsTask(AnalysedEssaySentence line) => line.IsQuestion || line.Begins(Tasks);
    }
}
