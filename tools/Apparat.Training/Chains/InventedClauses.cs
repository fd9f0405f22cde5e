namespace Apparat.Training.Chains;

/// <summary>Single invented sentences: wordings that the corpus has too seldom, and rules that only seem to be about choosing.</summary>
internal static class InventedClauses
{
    public const string Table = "invented-clauses.tsv";

    /// <summary>An unrelated sentence counts this often, since a bearing one weighs more.</summary>
    private const int Repeats = 6;

    public static IEnumerable<LabelledChain> In(string folder, TextWriter log) =>
        from topic in LabelRow.InTable(Path.Combine(folder, Table))
        from row in topic
        select Label(row.Answer, new(row.Place, topic.Key, row.Id, []), log);

    private static LabelledChain Label(string sentence, LabelRow row, TextWriter log)
    {
        var labels = new Dictionary<ClauseTopic, TopicLabel>();
        if (LabelledChain.TopicOf(row) is { } topic)
            labels[topic] = new([.. LabelledChain.AnswersIn(row, topic, log)], [0]);
        List<SourceSentence> sentences = [.. Enumerable.Repeat(new SourceSentence(sentence, []), labels.Count == 0 ? Repeats : 1)];
        var board = LinkReader.Read(sentences, [0], board: null, default).Board;
        return new(
            sentences,
            ByLawReader.Read(sentences[..1], default),
            new(board.IsLesser ? "Board" : board.Shown, "Members", "Chair"),
            labels
        )
        {
            TeachesAnswers = false,
        };
    }
}
