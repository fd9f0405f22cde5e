using static Apparat.Tests.KiteClub;

namespace Apparat.Tests;

/// <summary>The review opens with who fills the seats, and asks where they do not add up.</summary>
public sealed class SeatRowFacts
{
    private const string Rest = "The members may amend these rules by two thirds of the votes cast. The quorum of the Board is five.";

    [Theory]
    [InlineData(
        "5 by the President; 4 by the members",
        "The President appoints 5 of the 9 seats on the Committee and the Members elect 4.",
        ""
    )]
    [InlineData("four by the members and five by the chair", "The President appoints 5 of the 9 seats", "")]
    [InlineData(
        "up to 2 by the Committee, the rest by the members",
        "The Committee appoints up to 2 of the 9 seats on the Committee and the Members elect the rest.",
        ""
    )]
    [InlineData("no more than 2 by the chair; the rest by the members", "The President appoints up to 2 of the 9 seats", "")]
    [InlineData("2 by the chair; 3 by the members", "The President appoints 2 of the 9 seats", "Who fills the other 4 seats?")]
    [InlineData(
        "6 by the chair; 6 by the members",
        "The President appoints 6 of the 12 seats",
        "These are 12 seats, but the Committee has at most 9. Who fills how many?"
    )]
    [InlineData(
        "1 ex officio; 8 by the members",
        "The Members elect 8 of the 9 seats on the Committee and holders of other offices have 1.",
        ""
    )]
    public void Confirmed_seats_are_in_the_review_also_after_a_save(string words, string text, string question)
    {
        var review = Open(Text, Unread.Confirm("board_size=9@1").Confirm($"seats={words}@3").Answers).Review();

        Assert.StartsWith(text, review.Seats!.Text);
        Assert.Equal(question, review.Seats.Question);
    }

    [Theory]
    [InlineData("5 by the chair; 4 by the members", true)]
    [InlineData("3 by the chair; 2 by the board; 4 by the members", true)]
    [InlineData("4 by the chair; 5 by the members", false)]
    [InlineData("5 by the chair, confirmed by the members; 4 by the members", false)]
    public void A_majority_in_the_gift_of_those_who_govern_is_the_first_point(string words, bool isPoint) =>
        Assert.Equal(isPoint, Unread.Confirm($"seats={words}@3").Review().Top is [{ Key: "CAP001:seats", IsCertain: true }, ..]);

    [Theory]
    [InlineData(
        "The members shall elect four trustees. The Chair shall appoint the other five trustees.",
        "Is it right that the Chair appoints 5 of the 9 seats on the Board?"
    )]
    [InlineData(
        "Four trustees shall be elected by the members, and five trustees shall be appointed by the Chair.",
        "Is it right that the Chair appoints 5 of the 9 seats on the Board?"
    )]
    [InlineData("The members shall elect the trustees. The Board may appoint further trustees.", "Who fills how many seats?")]
    [InlineData("The members shall elect the trustees. The Board may co-opt up to two trustees.", "")]
    [InlineData("The members shall elect the trustees. The Board may appoint a trustee to fill a vacancy.", "")]
    public void A_draft_is_asked_about_only_where_a_majority_turns_on_it(string sentences, string question) =>
        Assert.Equal(
            question,
            Open($"# Rules\n\n1. The Board shall consist of nine trustees, including the Chair.\n2. {sentences}\n3. {Rest}\n")
                .Review()
                .Seats!.Question
        );

    [Theory]
    [InlineData("the officers and the section leaders", "The Chair shall appoint the section leaders.", true)]
    [InlineData(
        "the officers and the chair of each standing committee",
        "The Chair appoints the chairman of each standing committee.",
        true
    )]
    [InlineData("three elected officers and the appointed coordinators", "Each serves for a year.", true)]
    [InlineData("three Listener Directors and eight Community Directors", "Community Directors are named by the Chair.", true)]
    [InlineData("the officers and the section leaders", "The Chair shall appoint the race stewards.", false)]
    [InlineData("the officers and the section leaders", "The Chair shall appoint section leaders to fill a vacancy.", false)]
    [InlineData("the officers and the section leaders", "The section leaders shall be appointed by the members.", false)]
    [InlineData("nine trustees", "The Board shall appoint the officers from among the trustees.", false)]
    public void Those_who_are_appointed_in_one_sentence_and_sit_in_another_are_asked_about(string sitting, string sentence, bool isAsked)
    {
        var text =
            $"# Rules\n\n1. The Board shall consist of {sitting}.\n2. The members shall elect the Board.\n3. {sentence}\n4. {Rest}\n";

        Assert.Equal(isAsked, Open(text).Chain().Question is not null);
    }

    [Fact]
    public void Only_one_group_has_the_rest()
    {
        const string Seats = "The members shall elect two trustees. The Chair shall appoint the remaining trustees.";
        var review = Open($"# Rules\n\n1. The Board shall consist of seven trustees, including the Chair.\n2. {Seats}\n3. {Rest}\n")
            .Review();

        Assert.Contains("the Chair appoints 5 of the 7 seats on the Board and the Members elect 2", review.Seats!.Text);
    }

    [Fact]
    public void The_seats_are_drawn_with_those_that_are_left_over() =>
        Assert.Contains(
            "   The Members    ○○○ 3\n   The President  ●● 2\n   ?              ???? 4\n",
            ReviewText.Usual.InBrief(Unread.Confirm("board_size=9@1").Confirm("seats=2 by the chair; 3 by the members@3").Review())
        );

    [Theory]
    [InlineData("seats=the chair has five")]
    [InlineData("seats=0 by the chair")]
    public void Other_words_are_refused_with_an_example(string rule) =>
        Assert.Contains("5 by the chair", Assert.Throws<ByLawException>(() => Unread.Confirm(rule)).Message);
}
