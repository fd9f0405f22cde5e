namespace Apparat.Tests;

/// <summary>The question on a rule of a meeting that nobody has confirmed.</summary>
public sealed class FigureMenuFacts
{
    [Theory]
    [InlineData(false, "Quorum: 12 members. Is that right?", "Yes: 12 members (clause 1)")]
    [InlineData(
        true,
        "Quorum: 12 members. Clause 2 would change the result. Is that right?",
        "Yes: 12 members (clause 1)|20 members (clause 2)"
    )]
    public void It_offers_the_rule_as_it_was_read_and_the_figure_of_a_rival_sentence(bool hasRival, string text, string cited)
    {
        RuleRow[] others = [Figure("quorum=20", 2), Figure("notice=7 days", 2), Figure("quorum=30", 3)];
        var meeting = (TypedRulebook.Of("quorum=12") with { Unlisted = [.. others] }).Meeting(BodyIds.Members);
        var rule = RowWording.Show(meeting.FindAny(RuleIds.Quorum)!);

        var question = new FigureMenu(meeting, rule).Ask(hasRival ? ControlRows.Clause(2) : null);

        Assert.Equal((text, rule.Figures[0]), (question.Text, question.Example));
        Assert.Equal(cited.Split('|'), question.Choices.Select(choice => choice.Label).Where(label => label.EndsWith(')')));
    }

    private static RuleRow Figure(string typed, int clause) =>
        (RuleRow)TypedRulebook.Read(typed).Value! with
        {
            Sources = [ControlRows.Clause(clause)],
        };
}
