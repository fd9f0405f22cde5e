namespace Apparat.Tests;

/// <summary>A typed rule is taken whole, or refused.</summary>
public sealed class TypedRuleFacts
{
    [Theory]
    [InlineData("amend=two thirds of the votes cast in person@8", "in person")]
    [InlineData("amend=two thirds of those present at consecutive meetings@8", "consecutive")]
    [InlineData("amend=two thirds of those present in each class@8", "each")]
    [InlineData("amend=two thirds of those present with the consent of the Committee@8", "consent")]
    [InlineData("members_amend=two thirds of those present in each class@8", "each")]
    [InlineData("quorum=12 members and the President@4", "President")]
    [InlineData("quorum=12 members throughout the meeting@4", "throughout")]
    [InlineData("notice=14 days by registered post@6", "by registered post")]
    [InlineData("elect=the most votes and a majority of the votes cast@2", "majority")]
    [InlineData("elect=the most votes, with at least 10 votes@2", "10")]
    [InlineData("notice=no more than 30 days before the meeting@6", "no more than")]
    [InlineData("notice=within 30 days@6", "within")]
    [InlineData("amend=two thirds of the members present and a majority of the Committee@8", "Committee")]
    [InlineData("quorum=15 members and the Committee@4", "Committee")]
    [InlineData("amend=two thirds of the votes cast, excluding proxies@8", "excluding proxies")]
    public void Words_that_no_count_would_heed_are_refused(string typed, string word) =>
        Assert.Matches(
            $"^Apparat cannot (count by|use) \"[^\"]*{word}",
            Assert.Throws<ByLawException>(() => KiteClub.Unread.Confirm(typed)).Message
        );

    [Theory]
    [InlineData("amend=a two-thirds vote of the members present and voting@8", "two thirds of the votes cast")]
    [InlineData("amend=two thirds of the parishioners present@8", "two thirds of those present")]
    [InlineData("notice=21 days before the AGM@6", "at least 21 days")]
    [InlineData("notice=no later than 21 days before the date of the meeting@6", "at least 21 days")]
    [InlineData("notice=not less than 10 nor more than 60 days@6", "at least 10 days and at most 60 days")]
    [InlineData("quorum=15 paid-up members constitute a quorum@4", "15 members")]
    [InlineData("quorum=10 per cent of the current membership@4", "of the members")]
    [InlineData("quorum=15 members personally present@4", "15 members, in person")]
    [InlineData("quorum=half of the members plus one@4", "half of the members plus 1")]
    [InlineData("request=written request of 20 members@4", "20 members")]
    [InlineData("amend=two thirds of those present and voting at the AGM@8", "two thirds of the votes cast")]
    [InlineData("amend=at least 75% of all members in good standing@8", "of all members")]
    [InlineData("amend=two thirds of those present in person@8", "two thirds of those present in person")]
    [InlineData("amend=two thirds of those present in person or by proxy@8", "two thirds of those present")]
    [InlineData("amend=two thirds of the votes cast, provided the ballot is secret@8", "provided the ballot is secret")]
    [InlineData("amend=two thirds of the votes cast by secret ballot@8", "provided the vote is by secret ballot")]
    [InlineData("members_amend=two thirds of the votes cast on a show of hands@8", "provided the vote is by show of hands")]
    [InlineData("board quorum=a majority of the Committee members in office@12", "a majority of those in office")]
    [InlineData("quorum=not less than twelve (12) members entitled to vote@4", "12 members")]
    [InlineData("notice=at least 14 clear days' written notice before the meeting@6", "at least 14 clear days")]
    public void Everyday_words_for_the_same_figure_are_taken(string typed, string saved) =>
        Assert.Contains(saved, KiteClub.Unread.Confirm(typed).Answers, StringComparison.Ordinal);
}
