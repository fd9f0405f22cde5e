using static Apparat.Tests.ShownRow;

namespace Apparat.Tests;

/// <summary>How <see cref="RowGrammar"/>, <see cref="SeatGrammar"/> and <see cref="NameGrammar"/> read facts about a body.</summary>
public sealed class BodyRowGrammarFacts
{
    [Theory]
    [InlineData("board size=at least 5", "at least 5")]
    [InlineData("board seats=we elect 8 and we may co-opt 2", "8 by the Members; up to 2 by the Board")]
    [InlineData("board seats=the Parish appoints 1, members elect the rest", "1 by the Parish; the rest by the Members")]
    [InlineData("board seats=3 elected by the AGM; 1 ex officio", "3 by the Members; 1 ex officio")]
    [InlineData("board seats=2 to 4 by the board; some by the chair", "up to 4 by the Board; some by the Chair")]
    [InlineData("board seats=2 ?? up to 2 by the board", "2 by the Board")]
    [InlineData("board seats=3 by the members (the officers)", "3 by the Members (the officers)")]
    [InlineData("board seats=1 by the members (ex officio)", "1 by the Members")]
    [InlineData("board seats=2 by the chair (approved by the board)", "2 by the Chair, confirmed by the Board")]
    [InlineData("board seats=2 by the Board of Trade", "2 by the Board of Trade")]
    [InlineData("board seats=2 by the Election Committee", "2 by the Election Committee")]
    [InlineData("board seats=2 by the St. Anne parish", "2 by the St. Anne parish")]
    [InlineData("board seats=2 by the Chair and the Parish appoints 1", "2 by the Chair; 1 by the Parish")]
    [InlineData("board seats=3 by the members (class A)", "3 by the Members (class A)")]
    [InlineData("board seats=5 by the members; 4 by the chair, for 1 year", "5 by the Members; 4 by the Chair, for 1 year")]
    public void Each_group_of_seats_has_its_number_and_its_chooser(string typed, string meaning) => Assert.Equal(meaning, MeaningOf(typed));

    [Theory]
    [InlineData("board retire=3 each year", "3")]
    [InlineData("board retire=3 every 2 years", "3 every 2 years")]
    [InlineData("board retire=all together", "none")]
    [InlineData("chair sits=yes", "yes")]
    [InlineData("chair sits=elected", "elected")]
    public void Rounds_and_the_seat_of_an_office_are_saved_as_they_are_meant(string typed, string meaning) =>
        Assert.Equal(meaning, MeaningOf(typed));

    [Theory]
    [InlineData("board size=5 and 9", "and 9")]
    [InlineData("board size=5, at most 9", "at most 9")]
    [InlineData("board seats=by the board", "by the board")]
    [InlineData("board seats=the board 2", "the board 2")]
    [InlineData("board seats=2 by election", "2 by election")]
    [InlineData("board seats=2 by 3", "2 by 3")]
    [InlineData("board seats=2 by the board sometimes", "sometimes")]
    [InlineData("board seats=2 by the Parish in spring", "in spring")]
    [InlineData("board seats=2 by the board at the AGM", "at the AGM")]
    [InlineData("board seats=2 by the board ()", "()")]
    [InlineData("board seats=2 by the board (wardens", "(wardens")]
    [InlineData("board seats=2 by the board (wardens) (clerks)", "(clerks)")]
    [InlineData("board seats=2 by the chair, approved by the board, approved by the members", "approved by the members")]
    [InlineData("board seats=2 by the B C D E F G H I J K L", "L")]
    [InlineData("amend-by=members and board", "and board")]
    [InlineData("amend-by=on Sundays", "on Sundays")]
    [InlineData("amend-at=only", "only")]
    [InlineData("board limit=30 days", "30 days")]
    [InlineData("board limit=0 years", "0 years")]
    [InlineData("board retire=10001", "10001")]
    [InlineData("proxies=maybe", "maybe")]
    [InlineData("board seats=", "")]
    [InlineData("amend-by=", "")]
    public void What_is_no_number_name_or_remark_is_named(string typed, string unread) => AssertRefused(typed, unread);

    [Theory]
    [InlineData("board term=2 to 3 years", "3 years")]
    [InlineData("call-within=14 to 28 days", "28 days")]
    [InlineData("board limit=no limit", "none")]
    [InlineData("board limit=no more than 2 consecutive terms", "2 terms")]
    [InlineData("board limit=1 month", "1 month")]
    [InlineData("board retire=all", "all")]
    [InlineData("board retire=2 seats annually", "2")]
    [InlineData("board retire=10000", "10000")]
    [InlineData("board method=STV", "proportional")]
    [InlineData("board method=first past the post", "majority")]
    [InlineData("board lead=2 months", "2 months")]
    [InlineData("meets=1 day", "1 day")]
    [InlineData("meets=every 2 weeks", "14 days")]
    [InlineData("proxies=not allowed", "no")]
    [InlineData("proxies=no more than 1 each", "at most 1 each")]
    [InlineData("delivery=none", "none")]
    [InlineData("delivery=2 to 3 days", "3 days")]
    [InlineData("amend-by=nobody", "nobody")]
    [InlineData("amend-by=the members, the board or the members", "members or board")]
    [InlineData("remove-of=the board and the chair", "board and chair")]
    [InlineData("remove-free=yes", "yes")]
    [InlineData("amend-at=any meeting", "any")]
    [InlineData("amend-at=ordinary or regular meetings", "regular")]
    [InlineData("amend-meetings=it must be 1", "1")]
    public void A_fact_is_shown_in_its_usual_words(string typed, string meaning) => Assert.Equal(meaning, MeaningOf(typed));

    [Theory]
    [InlineData("board size=9 ?? at least 5", "at least 5")]
    [InlineData("board seats=1 by the chair ?? 2 by the board", "2 by the Board")]
    [InlineData("board limit=3 terms ?? 1 year", "3 terms")]
    [InlineData("board limit=2 terms ?? 3 terms", "3 terms")]
    [InlineData("board limit=9 years ?? none", "none")]
    [InlineData("board retire=2/3 ?? 1/4", "two thirds")]
    [InlineData("board retire=2/3 ?? all", "all")]
    [InlineData("wait=3 weeks ?? 1 month", "1 month")]
    [InlineData("delivery=none ?? 1 day", "1 day")]
    [InlineData("amend-meetings=1 ?? 2", "2")]
    public void Readings_are_compared_by_their_size(string typed, string meaning) => Assert.Equal(meaning, MeaningOf(typed));

    [Theory]
    [InlineData("board size=7 ?? 9", "It has two readings: 7 or 9.")]
    [InlineData("board size=7", "")]
    public void Only_two_readings_get_a_caution(string typed, string caution) =>
        Assert.Equal(caution, TypedRulebook.Read(typed).Value!.Caution);

    [Theory]
    [InlineData("members tie", "the Commodore decides", "a casting vote decides")]
    [InlineData("board seats", "2 by the chair; 1 by the board advisers", "2 by the Commodore; 1 by the Board Advisers")]
    [InlineData("board quorum", "half of the council", null)]
    public void Bodies_go_by_the_names_that_the_document_gives_them(string key, string words, string? meaning)
    {
        SeatChooser[] others = [new("advisers", "Board Advisers"), new("council", "Council")];
        var context = new RowContext([new(BodyIds.Board, "Board"), new(BodyIds.Chair, "Commodore"), .. others]);

        Assert.Equal(meaning, MeaningOf(key, words, context));
    }

    [Theory]
    [InlineData("board limit=2 terms")]
    [InlineData("board limit=6 years")]
    public void A_figure_limits_the_terms(string typed) =>
        Assert.True(Assert.IsType<TermLimitRow>(TypedRulebook.Read(typed).Value).IsLimited);

    [Fact]
    public void A_fact_about_a_decision_is_kept_under_its_name() =>
        Assert.Equal("board remove-chair-free", $"{TypedRulebook.Read("board remove-chair-free=yes").Value!.Key}");
}
