namespace Apparat.History;

/// <summary>A date or number of a sentence, and the other one that a fact has. Both are true to their texts, whatever the sentence means.</summary>
/// <param name="Written">As the sentence has it.</param>
/// <param name="Recorded">As the fact has it.</param>
/// <param name="Fact">The row that the sentence seems to be about.</param>
/// <param name="Question">What the writer must decide, since the sentence may be about something else.</param>
internal sealed record FigureDifference(string Written, string Recorded, RecordedFact Fact, string Question)
{
    private const string SameEvent = "Do both mean the same event?";

    public static FigureDifference Of(SentenceToken said, string sentence, FigureComparison compared)
    {
        var quoted = QuotedFigure.Of(said, sentence);
        // A meeting stands for its days, which the writer needs to see the difference.
        var (written, question) = said switch
        {
            { Name.When: { } days } => ($"the {quoted}", $"It dates the {said.Name.Title} to {DateComparer.MonthsOf(days)}. {SameEvent}"),
            { Kind: TokenKind.Number } => (quoted, "Do both count the same thing?"),
            _ => (quoted, SameEvent),
        };
        return new(written, compared.Recorded!, compared.Fact, question);
    }

    /// <param name="text">What the writer handed in, such as "essay".</param>
    public string Told(string text) => $"Your {text} has {Written}. The record has {Recorded}. {Question}";
}
