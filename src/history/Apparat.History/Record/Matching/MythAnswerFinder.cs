namespace Apparat.History;

/// <summary>Gives a sentence that repeats a myth the answer that a question on it would get.</summary>
internal sealed class MythAnswerFinder(FactFinder finder)
{
    private readonly (string Question, KeywordCue Cue)[] _myths =
    [
        .. finder.Textbook.Topics.SelectMany(row => row.Myth, (row, cue) => (row.Question, new KeywordCue(cue, finder.Lexer))),
    ];

    // Most essays repeat none, and need not wait for the topics to be read.
    private List<RecordTopic> Topics => field ??= new RecordSearch(finder).Topics;

    public ImmutableArray<RecordedFact> For(List<SentenceToken> tokens, string sentence)
    {
        var stems = KeywordCue.StemsOf(sentence);
        return
        [
            .. from question in _myths.Where(myth => myth.Cue.IsIn(tokens, stems)).Select(myth => myth.Question).Distinct()
            from answer in Topics.Where(topic => topic.Question == question).SelectMany(topic => topic.Answers)
            select new FoundRow(finder.Case, answer, Score: 1, Lacks: []).Shown,
        ];
    }
}
