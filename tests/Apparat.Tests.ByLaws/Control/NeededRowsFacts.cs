using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>What NeededRows asks before it says who can control the board, and what it spares the user.</summary>
public sealed class NeededRowsFacts
{
    private const string Settled = "amend-by=nobody|remove-by=nobody|add-by=nobody|nominate-by=nobody";
    private const string Admits = "admit-by=board|board admit-free=yes";
    private const string Expels = "expel-by=board|board expel-free=yes";

    [Theory]
    [InlineData("", "board size, board seats, amend-by, remove-by")]
    [InlineData(Elected, "amend-by, remove-by, nominate-by, admit-by")]
    [InlineData($"{FiveElected}; 2 by the Guild|board size=7 to 8", "guild seats, amend-by, remove-by, add-by, nominate-by, admit-by")]
    [InlineData($"{ExOfficioBoard}|board size=5|amend-by=nobody|remove-by=board", "board remove-free")]
    [InlineData($"{ExOfficioBoard}|board size=5|amend-by=nobody|remove-by=board|board remove-free=yes", "vacancy-by")]
    [InlineData($"{FiveElected}|{Settled}|admit-by=automatic|expel-by=automatic", "automatic admit-free")]
    [InlineData($"{FiveElected}|{Settled}|{Admits}", "expel-by")]
    [InlineData($"{FiveElected}|{Settled}|{Admits}|{Expels}", "appeal-by")]
    [InlineData($"{FiveElected}|{Settled}|admit-by=nobody|{Expels}", "")]
    public void The_directors_are_tried_once_each_power_that_could_serve_them_is_known(string rows, string asked) =>
        Assert.Equal(asked, Told(NeedsOf(Organise(rows)).Before(ControlGroup.Directors)));

    [Theory]
    [InlineData(FiveElected, "")]
    [InlineData($"{FiveElected}; 2 by the chair", "board term")]
    [InlineData($"{FiveElected}; 2 by the chair|board retire=1", "")]
    [InlineData("board seats=5 by the Guild|board term=1 year|guild seats=3 by the chair", "")]
    [InlineData("board seats=5 by the Guild|board term=1 year|guild seats=3 by the Synod; 1 by the chair", "guild term")]
    public void Office_holders_are_tried_once_appointed_seats_have_a_term(string rows, string asked) =>
        Assert.Equal(asked, Told(NeedsOf(Organise(rows)).Before(ControlGroup.Office)));

    [Theory]
    [InlineData(BoardAmends, "")]
    [InlineData(MembersAmend, "call-by, meets")]
    [InlineData($"{MembersAmend}|request=none", "meets")]
    [InlineData(Recall, "vacancy-by, meets")]
    public void Meetings_of_the_members_matter_only_if_they_can_do_more_than_elect(string rows, string asked) =>
        Assert.Equal(asked, Told(NeedsOf(Organise($"{FiveElected}|{rows}")).Before(ControlGroup.Members)));

    [Theory]
    [InlineData(ControlGroup.Directors, "board seats=5 by the board", "")]
    [InlineData(ControlGroup.Directors, $"{ExOfficioBoard}|{BoardAmends}", "board amend-needs, board amend")]
    [InlineData(ControlGroup.Office, $"{ExOfficioBoard}|{ChairAmends}", "chair amend-needs")]
    [InlineData(ControlGroup.Office, "board seats=5 by the Guild|board term=1 year|guild seats=the rest by the members", "guild size")]
    [InlineData(ControlGroup.Members, FiveElected, "board term, board method, quorum")]
    [InlineData(ControlGroup.Members, $"{ExOfficioBoard}|{MembersAmend}", "amend-needs, amend, quorum")]
    [InlineData(
        ControlGroup.Members,
        $"{ExOfficioBoard}|{MembersAmend}|meets=1 month|quorum=5",
        "amend-needs, amend, amend-at, regular notice"
    )]
    [InlineData(ControlGroup.Members, $"{FiveElected}|{Recall}", "call-within, remove, quorum, special notice")]
    [InlineData(ControlGroup.Members, $"{FiveElected}; 2 by the Guild|{Recall}|quorum=5|notice=7 days", "call-within, remove-of, remove")]
    [InlineData(
        ControlGroup.Members,
        $"{Elected}|{BoardRefills}|remove-by=members|remove-free=yes",
        "board method, quorum, remove, board quorum"
    )]
    [InlineData(ControlGroup.Newcomers, $"{Elected}|{AnyoneJoins}|quorum=5", "wait, board method")]
    public void A_route_needs_the_rows_that_could_make_it_harder(ControlGroup group, string rows, string asked)
    {
        var organisation = Organise(rows);

        Assert.Equal(asked, Told(NeedsOf(organisation).For(new RouteSearch(organisation).By(group).First())));
    }

    [Theory]
    [InlineData("", "board seats")]
    [InlineData("board seats=5 by the Guild|amend-by=board", "board amend-free")]
    public void A_reading_by_a_model_must_say_who_fills_the_board_and_which_powers_are_free(string rows, string asked) =>
        Assert.Equal(asked, Told(Study(Complete(rows)).Missing));

    [Fact]
    public void A_majority_from_a_model_is_asked_for_only_if_it_has_no_figure()
    {
        var read = Change(Complete($"{ExOfficioBoard}|{MembersAmend}|amend=2/3 of those present"), row =>
            row with
            {
                Certainty = Certainty.ReadByModel,
            }
        );
        var unreadable = Change(read, row => row is RuleRow rule ? rule with { Readings = [] } : row);

        Assert.Empty(Study(read).Missing);
        Assert.Equal("amend", Told(Study(unreadable).Missing));
    }

    [Fact]
    public void To_know_that_the_board_cannot_amend_says_nothing_of_the_members()
    {
        var book = TypedRulebook.Of($"{FiveElected}|{Settled}|admit-by=nobody");
        var rows = book.Rows.RemoveAll(row => row.Key is { Body: BodyIds.Members, Id: RuleIds.Amend });

        Assert.Equal("amend-by", Told(Study(book with { Rows = rows }).Missing));
    }

    // Takes the choice in one place of every menu.
    [Theory]
    [InlineData(0, "", 16, "members wait")]
    [InlineData(1, "", 5, "board amend")]
    [InlineData(2, "", 20, "regular notice")]
    [InlineData(0, $"board size=5 to 9|{FiveElected}; 2 by the Guild", 18, "members wait")]
    [InlineData(2, Elected, 19, "regular notice")]
    public void Each_choice_settles_its_question_and_leads_to_the_next(int place, string rows, int questions, string last)
    {
        var asked = new List<string>();
        while (Answer(TypedRulebook.Of(rows)).Questions is [var question, ..])
        {
            Assert.DoesNotContain(question.Id, asked);
            asked.Add(question.Id);
            rows += string.Concat(question.Choices[place % question.Choices.Length].Rules.Select(rule => $"|{rule.Split('@')[0]}"));
        }

        Assert.Equal((questions, last), (asked.Count, asked[^1]));
    }

    // As in typed rows, a key without a body is the members'.
    private static string Told(IEnumerable<MissingRow> rows) =>
        string.Join(", ", rows.Select(row => $"{row.Key}".Replace("members ", "", StringComparison.Ordinal)).Distinct());

    private static NeededRows NeedsOf(Organisation organisation) => new(organisation, organisation.Book);
}
