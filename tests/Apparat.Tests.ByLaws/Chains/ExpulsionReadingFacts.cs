using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>The reading of who can expel names only the limit that was found.</summary>
public sealed class ExpulsionReadingFacts
{
    [Theory]
    [InlineData(
        "free",
        "at will, and with no appeal to others",
        "The Board may expel a member. Its decision is final, and there is no appeal."
    )]
    [InlineData("free", "at will, and with no appeal to others", "The Board may expel a member.")]
    [InlineData("limited", "but only for stated reasons", "The Board may expel a member for misconduct. There is no appeal.")]
    [InlineData(
        "limited",
        "with an appeal to others",
        "The Board may expel a member. An expelled member may appeal to the general meeting."
    )]
    [InlineData("limited", "on the terms of these clauses", "The Board may expel a member. It shall first hold a hearing.")]
    public void The_reading_and_the_likely_answer_follow_the_clause(string likely, string limit, string clause)
    {
        var chain = new Chain(Draft(Read(Text(clause))).Page.Rulebook);
        var question = new ClauseQuestions(chain).All().Single(one => one.Topic == ClauseTopic.Expel);
        var shown = new ClauseMenu(question, chain.Likely.Book).Show(question.Sources);

        Assert.EndsWith($": the Board, {limit}", shown.Reading);
        Assert.Equal([$"who-expels={likely}"], shown.Choices.Single(choice => choice.IsLikely).Rules);
    }
}
