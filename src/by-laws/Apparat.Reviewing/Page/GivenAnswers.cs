namespace Apparat.Reviewing.Page;

/// <summary>The saved answers that hold for this version of a document.</summary>
internal sealed class GivenAnswers
{
    public GivenAnswers(SavedAnswerReader reader, SavedAnswers saved)
    {
        Reader = reader;
        (var rows, Confirmed) = reader.ReadConfirmed();
        Rows = rows.RemoveAll(row => row is RuleRow && row.Key.Question is not null);
        Suggested = reader.Given(saved.Suggested.RemoveRange(Confirmed.Keys));
        Verdicts = reader.ReadVerdicts();
    }

    public SavedAnswerReader Reader { get; }

    /// <summary>A person's answers to the questions of the page, by their ids.</summary>
    public ImmutableDictionary<string, PageAnswer> Confirmed { get; }

    /// <summary>The confirmed rows for which the page has no question.</summary>
    public ImmutableArray<Row> Rows { get; }

    /// <summary>A model's answers to the questionnaire.</summary>
    public ImmutableDictionary<string, PageAnswer> Suggested { get; }

    /// <summary>The yes or no to each weak point, with the sentences that were shown.</summary>
    public Dictionary<string, (bool IsYes, ImmutableArray<Passage> Shown)> Verdicts { get; }
}
