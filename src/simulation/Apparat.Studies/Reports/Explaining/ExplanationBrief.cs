namespace Apparat.Studies;

/// <summary>An explanation on one screen: the answer, and how the runs end with and without the powers of the office.</summary>
public static class ExplanationBrief
{
    /// <summary>The short report of an explanation.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="frame">What it says of itself.</param>
    /// <param name="closing">Last lines: where the page is, how to see more.</param>
    public static Report Of(Explanation answer, Frame frame, ImmutableArray<string> closing)
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(frame);
        var wording = new ExplanationWording(answer, frame);
        return new(answer.Question, [.. frame.Recount?.Lead ?? [], .. LeadSentences.Of(wording)], [EndingsSection.Of(wording)], closing);
    }
}
