namespace Apparat.Training;

/// <summary>The right answers to one question.</summary>
/// <param name="Answers">Each is acceptable.</param>
/// <param name="Sentences">The sentences that hold the label's quotations.</param>
internal sealed record Label(CanonicalAnswer[] Answers, int[] Sentences)
{
    public bool IsStated => !Answers.Contains(CanonicalAnswer.Silent);
}

/// <summary>A document with its right answers.</summary>
/// <param name="Name">Its file name without the ending.</param>
/// <param name="Sentences">The sentences that are rules.</param>
/// <param name="Reading">What the sentence reader makes of them.</param>
/// <param name="Labels">One for each question; null where it is missing or unclear.</param>
/// <param name="Names">The rows board_name and chair_name, where it has them.</param>
internal sealed record LabelledDocument(
    string Name,
    SourceSentence[] Sentences,
    DocumentReading Reading,
    Label?[] Labels,
    Dictionary<string, string> Names
)
{
    /// <summary>The folder's documents for training that have labels. What cannot be used is reported and left out.</summary>
    public static List<LabelledDocument> In(DocumentFolder folder, TextWriter log)
    {
        var labels = LabelRow.In(folder.Tables);
        return folder.ReadForTraining(
            labels.Contains,
            (name, document, own) => Of(name, labels[name], [.. document.Sources], document.Reading, own),
            log
        );
    }

    public static LabelledDocument Of(
        string name,
        IEnumerable<LabelRow> rows,
        SourceSentence[] sentences,
        DocumentReading reading,
        TextWriter log
    )
    {
        var quotations = new Quotations(sentences);
        var (labels, names) = (new Label?[RuleQuestion.All.Length], new Dictionary<string, string>());
        foreach (var row in rows.Where(row => !row.Answer.Contains("unclear", StringComparison.Ordinal)))
        {
            if (row.Id.EndsWith("_name", StringComparison.Ordinal))
                names[row.Id] = row.Answer;
            else if (RuleQuestion.Find(row.Id) is not { } question)
                log.WriteLine($"{row.Place}: there is no question \"{row.Id}\".");
            else if (
                row.Answer.Split('|').Select(text => CanonicalAnswer.Parse(question, text)).OfType<CanonicalAnswer>().ToArray()
                is [_, ..] answers
            )
                labels[RuleQuestion.All.IndexOf(question)] = new(answers, [.. quotations.Find(row.Quotes)]);
            else
                log.WriteLine($"{row.Place}: \"{row.Answer}\" is no answer to {question.Id}.");
        }
        return new(name, sentences, reading, labels, names);
    }
}
