using static Apparat.Tests.KiteClub;

namespace Apparat.Tests;

/// <summary>Format 1 had a rule twice, and its halves could part.</summary>
public sealed class FirstFormatFacts
{
    private const string Sentence = "The members may amend these rules by two thirds of the votes cast";
    private const string Row = $"meetings:\n  members amend:\n    answer: three quarters of those present\n    quote: \"{Sentence}\"\n";

    [Fact]
    public void A_row_whose_short_answer_was_taken_back_is_kept_and_does_not_count()
    {
        var old = Open(Text, Row);
        var saved = Open(Text, old.Confirm("quorum=20@4").Answers);

        Assert.All([old, saved], byLaws => Assert.NotEqual("confirmed", byLaws.Line("members_amend").Certainty));
        Assert.Contains("you took its answer back", Assert.Single(saved.Notices));
        Assert.Empty(saved.Confirm("amend=three quarters of those present@8").Notices);
    }

    [Fact]
    public void Halves_with_one_figure_from_two_clauses_are_both_kept_and_asked_about()
    {
        var old = Open(
            Text,
            $"answers:\n  members_amend:\n    answer: 3/4\n    quote: \"three quarters of those present at a special meeting\"\n{Row}"
        );

        Assert.Contains("by another clause", Assert.Single(Open(Text, old.Answers).Notices));
    }

    [Fact]
    public void An_answer_that_is_taken_back_as_the_first_change_goes_with_both_halves()
    {
        var old = Open(Text, $"answers:\n  members_amend:\n    answer: 3/4\n    quote: \"{Sentence}\"\n{Row}");

        var forgotten = old.With(old.Draft.Choices.Answers.Without(old.Draft.Page["members_amend"].Question), default);

        Assert.Equal("confirmed", old.Line("members_amend").Certainty);
        Assert.NotEqual("confirmed", Open(Text, forgotten.Answers).Line("members_amend").Certainty);
    }
}
