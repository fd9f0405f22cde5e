using static Apparat.Rulebooks.ControlGroup;
using static Apparat.Tests.ControlRows;
using static Apparat.Tests.TypedRoutes;

namespace Apparat.Tests;

/// <summary>The fewest office-holders who take the board, by <see cref="OfficeSearch"/> and <see cref="RouteSearch"/>.</summary>
public sealed class OfficeRouteFacts
{
    private const string Bodies = "mayor size=1|bishop size=1|guild size=3|panel size=5|senate size=7|board term=1 year";
    private const string GuildRemoves = "remove-by=guild|guild remove-free=yes";

    [Theory]
    [InlineData("3 by mayor; 2 by guild", "1 mayor on 182")]
    [InlineData("2 by mayor; 2 ex officio", "")]
    [InlineData("2 by mayor; 2 by guild; 2 by panel", "2 guild + 1 mayor on 182")]
    [InlineData("2 by mayor; 5 by panel; 2 by guild", "3 panel on 182")]
    [InlineData("1 by mayor; 1 by bishop; 3 by guild; 4 by senate", "1 bishop + 2 guild + 1 mayor on 182")]
    [InlineData("3 by guild, confirmed by mayor; 2 by bishop", "2 guild + 1 mayor on 182")]
    [InlineData("2 by mayor, confirmed by senate; 2 by guild; 2 by panel", "2 guild + 3 panel on 182")]
    [InlineData("2 by synod; 2 by senate; 2 by panel", "3 panel + 4 senate on 182")]
    [InlineData("5 by panel|panel ordinary=3/4 of cast", "4 panel on 182")]
    [InlineData("1 by panel; 1 by guild; 1 by mayor|panel seats=5 by senate|panel term=1 year", "2 guild + 1 mayor on 182")]
    public void The_cheapest_set_of_bodies_fills_most_seats(string seats, string figures) => Assert.Equal(figures, FiguresOf(seats));

    [Theory]
    [InlineData("panel seats=5 by mayor|panel term=1 year", "1 mayor on 182")]
    [InlineData("panel seats=5 by mayor|panel retire=1", "1 mayor on 912, 3 panel on 182")]
    [InlineData("panel seats=5 by mayor", "1 mayor in time (further), 3 panel on 182")]
    [InlineData("panel seats=2 by mayor; 1 by bishop; 2 by senate|panel retire=1", "1 bishop + 1 mayor on 547, 3 panel on 182")]
    [InlineData("panel seats=5 by guild|panel term=1 year|guild seats=3 by mayor|guild retire=1", "1 mayor on 547, 2 guild on 182")]
    public void Those_who_appoint_the_appointers_are_fewer_but_may_be_slower(string rows, string figures) =>
        Assert.Equal(figures, FiguresOf($"5 by panel|{rows}"));

    [Theory]
    [InlineData("5 by guild|amend-by=senate|senate amend-free=yes", "2 guild on 182, 4 senate on 0")]
    [InlineData("5 by senate|amend-by=guild|guild amend-free=yes|guild amend-needs=mayor", "2 guild + 1 mayor on 0")]
    [InlineData("5 by panel|amend-by=panel|panel amend-free=yes|panel amend=3/4 of cast", "3 panel on 182, 4 panel on 0")]
    [InlineData("5 by mayor|amend-by=mayor or bishop|mayor amend-free=yes|bishop amend-free=yes|mayor notice=1 day", "1 bishop on 0")]
    [InlineData("5 by synod|remove-by=mayor|mayor remove-free=yes", "1 mayor + 4 synod on 0")]
    [InlineData("3 by mayor; 4 by senate|board size=7 to 9|add-by=guild|guild add-free=yes", "2 guild + 1 mayor on 182")]
    [InlineData($"5 by senate|{GuildRemoves}|vacancy-by=mayor|mayor vacancy-free=yes", "2 guild + 1 mayor on 0")]
    [InlineData($"1 by mayor; 4 by members|{GuildRemoves}|{BoardRefills}", "2 guild + 1 mayor on 182")]
    [InlineData(
        $"1 by mayor; 4 by members|{GuildRemoves}|vacancy-by=board or members|board vacancy-free=yes|vacancy-free=yes",
        "2 guild + 1 mayor on 182"
    )]
    [InlineData($"2 by guild; 5 by senate|{BoardAmends}|board amend=2 votes", "2 guild on 182")]
    [InlineData($"2 by mayor; 4 by senate; 1 by board|{BoardAmends}|board amend=2 votes", "1 mayor on 182")]
    [InlineData($"1 by mayor; 1 by bishop; 5 by senate|{BoardAmends}|board amend=2 votes", "1 bishop + 1 mayor on 182")]
    [InlineData($"1 by mayor; 4 by members|{GuildRemoves}|{BoardRefills}|guild notice=182 days", "2 guild + 1 mayor on 182")]
    public void Powers_to_amend_add_and_remove_compete_with_appointments(string seats, string figures) =>
        Assert.Equal(figures, FiguresOf(seats));

    [Fact]
    public void A_chain_of_appointments_is_listed_from_its_top() =>
        Assert.Equal(
            "mayor elect 3 on 182, guild elect 5 on 182",
            Steps(Office, $"{Bodies}|board seats=5 by guild|guild seats=3 by mayor|guild term=1 year")
        );

    [Fact]
    public void A_group_has_no_size_if_one_of_its_bodies_has_none() =>
        Assert.Null(Assert.Single(Routes(Office, $"{Bodies}|board seats=2 by mayor; 2 by synod")).Group.Size);

    [Fact]
    public void Twenty_equal_bodies_are_within_the_limit_of_the_search()
    {
        var wards = "abcdefghijklmnopqrtu".Select(letter => $"ward{letter}").ToList();
        var seats = string.Join("; ", wards.Select(ward => $"1 by {ward}"));
        var sizes = string.Join('|', wards.Select(ward => $"{ward} size=3"));

        Assert.Equal(22, Assert.Single(Routes(Office, $"board seats={seats}|board term=1 year|{sizes}")).Group.Size);
    }

    [Theory]
    [InlineData("5 by board", "3 board on 0")]
    [InlineData("5 by mayor", "1 mayor on 182, 1 mayor in time (further)")]
    [InlineData("5 by guild", "")]
    [InlineData($"5 by members|{AnyoneJoins}|{MembersCall}|{MembersAmend}|amend=99 votes", "99 members on 42")]
    [InlineData($"5 by members|{AnyoneJoins}|{MembersCall}|{MembersAmend}|amend=100 votes", "")]
    public void A_warning_is_for_directors_one_person_or_fewer_newcomers_than_members(string seats, string figures) =>
        Assert.Equal(figures, Figures(new RouteSearch(Organise($"{Bodies}|board seats={seats}")).Warnings()));

    private static string FiguresOf(string seats) => Figures(Routes(Office, $"{Bodies}|board seats={seats}"));
}
