namespace Apparat.Training.Chains;

/// <summary>The right answers on a topic, the better one first, with their sentences and the body that they mean.</summary>
internal sealed record TopicLabel(ClauseAnswer[] Answers, HashSet<int> Sentences, string? Body = null);

/// <summary>A text with the sentences that decide who chooses its board.</summary>
internal sealed record LabelledChain(
    List<SourceSentence> Sentences,
    DocumentReading Reading,
    RoleNames Names,
    Dictionary<ClauseTopic, TopicLabel> Labels
)
{
    public const string Table = "chains.tsv";

    /// <summary>The sentences that the finder should pass on.</summary>
    public HashSet<int> Bearing { get; init; } = [.. Labels.Values.SelectMany(label => label.Sentences)];

    /// <summary>False if it only teaches wordings, and not how likely an answer is.</summary>
    public bool TeachesAnswers { get; init; } = true;

    /// <summary>False if a sentence that clears the rules may lack its label.</summary>
    public bool IsFullyLabelled { get; init; } = true;

    /// <summary>Whether a sentence without that label is known not to give that answer.</summary>
    public bool Knows(ClauseTopic topic, ClauseAnswer? answer) =>
        IsFullyLabelled
        || (
            Labels.TryGetValue(topic, out var label)
            && (label.Sentences.Count > 0 || answer is ClauseAnswer.Approved or ClauseAnswer.Directors)
        );

    public static ILookup<string, LabelRow> ReadRows(DocumentFolder folder) => LabelRow.InTable(Path.Combine(folder.Tables, Table));

    public static List<LabelledChain> In(DocumentFolder folder, TextWriter log)
    {
        var rows = ReadRows(folder);
        return folder.ReadForTraining(rows.Contains, (name, document, own) => Of(document, rows[name], own), log);
    }

    public static LabelledChain Of(ImportedDocument document, IEnumerable<LabelRow> rows, TextWriter log)
    {
        var (quotations, labels) = (new Quotations(document.Sources), new Dictionary<ClauseTopic, TopicLabel>());
        foreach (var row in rows)
        {
            if (TopicOf(row) is not { } topic)
                continue;
            var named = rows.FirstOrDefault(other =>
                (topic, other.Id) is (ClauseTopic.Chooser, "chooser_name") or (ClauseTopic.Candidates, "nominator")
            );
            labels[topic] = new([.. AnswersIn(row, topic, log)], [.. quotations.Find(row.Quotes)], named?.Answer);
        }
        return new(document.Sources, document.Reading, document.ReadQuestions(null, default).Names, labels);
    }

    /// <summary>Reads some of its sentences, as the later steps get them.</summary>
    public (ResolvedText Text, ClauseFeatures Signs, Chain Linked) Read(IEnumerable<int> found)
    {
        var text = LinkReader.Read(Sentences, found, Names.Board, default);
        return (text, new(Sentences, text, new(Reading.Bodies, Names)), new(LinkRows.Alone(text, Names)));
    }

    public static ClauseTopic? TopicOf(LabelRow row) =>
        Enum.TryParse<ClauseTopic>(row.Id.Replace("_", "", StringComparison.Ordinal), ignoreCase: true, out var topic) ? topic : null;

    public static IEnumerable<ClauseAnswer> AnswersIn(LabelRow row, ClauseTopic topic, TextWriter log)
    {
        foreach (var word in row.Answer.Split('|', StringSplitOptions.TrimEntries).Except(["-"]))
        {
            if (Enum.TryParse<ClauseAnswer>(word, ignoreCase: true, out var answer) && ClauseScores.AnswersOn(topic).Contains(answer))
                yield return answer;
            else
                log.WriteLine($"{row.Place}: \"{word}\" is no answer for {row.Id}. The answers are in corpus/chains.md.");
        }
    }
}
