namespace Apparat.Runs;

/// <summary>A followed vote in words. Saved results keep it, so that their page needs no run.</summary>
/// <param name="Run">The number of its run.</param>
/// <param name="Steps">From the appointment to the vote, each with its month.</param>
/// <param name="Summary">How many others voted from such seats.</param>
internal sealed record VoteStory(int Run, (string Month, string Text)[] Steps, string Summary)
{
    public const string Heading = "One vote, followed back";

    public PagePart ToPart() =>
        new(
            "one-vote",
            Heading,
            Invariant($"This is one simulated run, number {Run}. It is not what really happened."),
            Html.Of(
                $"<div class=\"dates\">{Html.Each(Steps, step => Html.In("p", $"<b>{step.Month}</b> {step.Text}"))}</div>\n<p>{Summary}</p>\n"
            )
        );
}
