namespace Apparat.Studies;

/// <summary>Marks the sentences of an essay, finds the causes that it argues, and says what to do next.</summary>
internal static class EssayMarker
{
    private const int LongestTitle = 4;

    private static readonly string[] Tasks = AnalysedEssaySentence.Phrases(
        "explain,evaluate,assess,discuss,analyse,examine,compare,describe,write,account for,why,how,to what extent"
    );

    public static MarkedEssay Mark(
        ClauseFactChecker finder,
        MythDetector myths,
        Scenario scenario,
        IReadOnlyList<string> paragraphs,
        CancellationToken cancel
    )
    {
        var (reader, datelines) = (new SentenceSequenceChecker(finder), new DateHeadingTracker(finder.Lexer));
        var sentences = paragraphs
            .Select(paragraph => EssaySentenceSplitter.Of(paragraph).ToList())
            .SelectMany((texts, number) => texts.Select(text => (Paragraph: number, Text: text, Neighbours: texts.Count - 1)))
            .ToList();
        var read = sentences.ConvertAll(sentence =>
        {
            cancel.ThrowIfCancellationRequested();
            return myths.In(reader.Read(datelines.Dated(EssaySentenceSplitter.WithoutLabel(sentence.Text), sentence.Neighbours)));
        });
        // A text whose dates all lie in the years of the case, or before, means those years.
        if (read.Max(s => s.Context.Time?.From) <= finder.Period.Until)
            read = read.ConvertAll(s => s.WithinPeriod());
        var lines = sentences
            .Zip(ErrorCertaintyThreshold.InText(read), (s, found) =>
                new AnalysedEssaySentence(
                    s.Paragraph,
                    found,
                    WrongOfficeCorrector.WithOwnPost(MarkedSentence.Of(s.Text, found), found, finder.Record)
                )
            )
            .ToList();

        var title = CountTitleLines(lines);
        lines = [.. lines.Select((line, at) => at < title ? line.AsTitle(line.Says(Tasks)) : line)];
        var argued = new ArguedCauseFinder(lines, finder);
        ImmutableArray<CauseTreatmentInEssay> causes =
        [
            .. finder.Textbook.Causes.Select(cause => argued.Weigh(cause, scenario.Cards.FirstOrDefault(c => c.IsCalled(cause.Name)))),
        ];
        var answers = new MythAnswerFinder(finder);
        return new(
            [.. lines.GroupBy(l => l.Paragraph, (_, same) => WithFactsToCompare(same, new(finder.Index), answers))],
            new EssayAdviceWriter(new(lines), causes, [.. RecordedDefeatOfRivals.All(scenario, finder.Record)], finder).All()
        )
        {
            Causes = [.. causes.OrderBy(cause => cause.Card is { } card ? scenario.Cards.IndexOf(card) : int.MaxValue)],
        };
    }

    // A paragraph shows each fact once, unless another of its sentences has a date or figure to compare with it.
    private static ImmutableArray<MarkedSentence> WithFactsToCompare(
        IEnumerable<AnalysedEssaySentence> paragraph,
        MatchingFactFinder facts,
        MythAnswerFinder myths
    )
    {
        var (marked, shown) = (new List<MarkedSentence>(), new HashSet<RecordedFact>());
        foreach (var line in paragraph)
        {
            // A general fact could seem to support a myth, so the answer to it takes that place, each time that the myth is told.
            if (!line.IsQuestion && myths.For(line.Read.Tokens, line.Marked.Text) is [_, ..] answers)
            {
                marked.Add(line.Marked with { ToCompare = answers, RepeatsMyth = true });
                continue;
            }
            var matching = line
                is { IsTitle: false, IsQuestion: false, Marked.Mark: not (SentenceMark.Supported or SentenceMark.Contested) }
                ? facts.For(line)
                : [];
            var isBehindMark = line.Marked.Sign.Length > 0 && matching.Any(line.Marked.Facts.Contains);
            var isRepeat = isBehindMark || (!matching.IsEmpty && !shown.Add(matching[0]) && !line.HasFigure);
            marked.Add(isRepeat ? line.Marked : line.Marked with { ToCompare = matching });
        }
        return [.. marked];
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
