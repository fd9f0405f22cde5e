namespace Apparat.Tests.ByLaws;

public sealed class ParsedTextFacts
{
    [Fact]
    public void The_frames_the_page_and_the_review_share_the_tokens_of_a_sentence()
    {
        var draft = Rowers.Draft(Rowers.Read(Rowers.Text(Rowers.MayExpel)));
        var read = draft.Source.Reading.Tokens[^1];

        Assert.Same(read, draft.Page["expelled_by"].Answer.Passages[0].Tokens);
        Assert.Same(read, ParsedText.Of(draft.ReviewSource.Sentences[^1].Text).Tokens);
    }

    [Theory]
    [InlineData("Send it:", "twenty-one (21) clear days ahead", "send it : @ ahead")]
    [InlineData("Two weeks ahead:", "send it", "@ ahead : send it")]
    [InlineData(null, "Don’t send it 10-60 days ahead", "do not send it 10 to @ ahead")]
    public void A_figure_is_found_among_the_stems_of_a_list_item(string? leadIn, string item, string marked)
    {
        var text = ParsedText.Join(leadIn, item);

        Assert.Equal(marked.Split(' '), text.StemsAround(text.Tokens.Find(Token.Length)!));
    }

    [Theory]
    [InlineData("not less than 10 nor more than 60 days", "10 days, 60 days")]
    [InlineData("two to three weeks", "14 days, 21 days")]
    [InlineData("a fortnight, or five business days", "14 days, 5 working days")]
    [InlineData("48 hours", "2 days")]
    [InlineData("TEN SCHOOL DAYS, or ten Full Calendar Days", "10 school days, 10 clear days")]
    [InlineData("a half dozen days, or two and a half months", "6 days, 78 days")]
    [InlineData("a fortnight and a half, or two fortnights", "21 days, 28 days")]
    [InlineData("two and a half weeks, or a year and a half", "18 days, 18 months")]
    [InlineData("a dozen days, half a dozen days or two dozen days", "12 days, 6 days, 24 days")]
    [InlineData("five College Teaching Days, or one class day", "5 College Teaching Days, 1 class day")]
    [InlineData("ten members of the Board", "")]
    public void Periods_are_read_with_the_other_figures(string words, string periods) =>
        Assert.Equal(
            periods,
            string.Join(", ", ParsedText.Of(words).Tokens.Select(token => token.Period).Where(period => period is not null))
        );
}
