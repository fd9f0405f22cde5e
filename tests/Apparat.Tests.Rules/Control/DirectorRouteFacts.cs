using static Apparat.Rulebooks.ControlGroup;
using static Apparat.Tests.ControlRows;
using static Apparat.Tests.TypedRoutes;

namespace Apparat.Tests;

/// <summary>How <see cref="Incumbents"/> keep the board, by each <see cref="IKeepingMove"/>.</summary>
public sealed class DirectorRouteFacts
{
    private const string BoardRemoves = "remove-by=board|board remove-free=yes";
    private const string Admits = "admit-by=board|board admit-free=yes";
    private const string Expels = "expel-by=board|board expel-free=yes";

    [Theory]
    [InlineData("board amend=2/3 of cast", "6 board on 0")]
    [InlineData("board notice=7 days|board amend-meetings=2", "5 board on 14")]
    [InlineData("board amendments=30 days|nominate-by=board|board nominate=3/4 of cast", "5 board on 30, 7 board on 0")]
    [InlineData("board amend-needs=chair|elect-chair-by=board", "5 board on 0")]
    [InlineData("board amend-needs=chair and members|elect-chair-by=board", "")]
    [InlineData("board notice=7 days|nominate-by=board", "5 board on 0")]
    public void Directors_amend_alone_if_they_control_every_consent(string rows, string figures) =>
        Assert.Equal(figures, Figures(Routes(Directors, $"{Staggered}|{BoardAmends}|{rows}")));

    [Theory]
    [InlineData("3 by board; 2 by members|board notice=7 days", "board elect 3 on 0")]
    [InlineData("3 by board; 3 by members", "")]
    [InlineData("5 by board, confirmed by members", "")]
    [InlineData("5 by board, confirmed by chair|chair seats=1 by board", "board elect 1 on 0, board elect 5 on 0")]
    [InlineData(
        "5 by panel|panel seats=2 by chair; 1 by mayor|chair seats=1 by board",
        "board elect 1 on 0, chair elect 2 on 0, panel elect 5 on 0"
    )]
    [InlineData("5 by panel|panel seats=2 by board; 2 by mayor", "")]
    [InlineData("1 by board; 2 by members; 2 by mayor|nominate-by=board", "board elect 1 on 0, board nominate 2 on 0")]
    [InlineData("5 by members|nominate-by=board or members", "")]
    [InlineData("5 by board|nominate-by=board", "board elect 5 on 0")]
    public void They_keep_a_board_if_they_fill_or_alone_nominate_for_most_seats(string seats, string steps) =>
        Assert.Equal(steps, Steps(Directors, $"board seats={seats}"));

    [Theory]
    [InlineData("9 or more", "board elect 3 on 0, board add 4 on 0")]
    [InlineData("9 to 13", "board elect 3 on 0, board add 4 on 0")]
    [InlineData("9 to 12", "")]
    public void They_add_seats_if_there_is_room_for_a_majority(string size, string steps) =>
        Assert.Equal(steps, Steps(Directors, $"board seats=3 by board; 6 by members|board size={size}|add-by=board|board add-free=yes"));

    [Theory]
    [InlineData($"{BoardRefills}|board remove-notice=14 days", "board remove 5 on 14, board refill 5 on 14")]
    [InlineData($"{BoardRefills}|board remove-of=members", "board remove 3 on 0, board refill 3 on 0")]
    [InlineData($"{BoardRefills}|board vacancy-of=mayor", "")]
    [InlineData("", "")]
    public void They_replace_colleagues_if_they_both_empty_and_fill_most_seats(string rows, string steps) =>
        Assert.Equal(steps, Steps(Directors, $"board seats=3 by members; 2 by mayor|{BoardRemoves}|{rows}"));

    [Theory]
    [InlineData($"board seats=3 by members; 2 by mayor|{Admits}|{Expels}", true)]
    [InlineData($"{Staggered}|{Admits}", false)]
    [InlineData($"{Staggered}|{Expels}", false)]
    [InlineData($"{Staggered}|{Admits}|{Expels}|appeal-by=board or members", false)]
    [InlineData($"{Staggered}|{Admits}|{Expels}|appeal-by=panel|panel seats=3 by board", true)]
    [InlineData($"board seats=5 by mayor|{Admits}|{Expels}", false)]
    [InlineData($"board seats=5 by mayor|{Admits}|{Expels}|{MembersAmend}", true)]
    public void They_choose_the_voters_if_they_have_the_last_word_on_members_who_matter(string rows, bool hasRoute) =>
        Assert.Equal(hasRoute ? "board admit on 0, board expel on 0" : "", Steps(Directors, rows));
}
