using static Apparat.Rulebooks.ControlGroup;
using static Apparat.Tests.ControlRows;
using static Apparat.Tests.TypedRoutes;

namespace Apparat.Tests;

/// <summary>How members and newcomers take the board: <see cref="Campaign"/>, <see cref="Takeover"/> and its moves.</summary>
public sealed class MemberRouteFacts
{
    [Theory]
    [InlineData("", "members amend on 182")]
    [InlineData("amendments=182 days", "members amend on 182")]
    [InlineData("amendments=183 days", "members elect 6 on 547")]
    [InlineData("amend-at=special", "members elect 6 on 547")]
    [InlineData("amend-meetings=2", "members elect 6 on 547")]
    [InlineData("meets=3 months", "members amend on 90")]
    [InlineData("meets=1 month|amend-meetings=3", "members amend on 90")]
    [InlineData("meets=3 months|amend-at=annual", "members amend on 182")]
    [InlineData($"{MembersCall}|meets=3 months|amend-at=regular", "members amend on 90")]
    [InlineData($"{MembersCall}|meets=1 month|amend-at=special", "members call on 0, members amend on 42")]
    [InlineData($"{MembersCall}|amendments=60 days", "members call on 0, members amend on 60")]
    [InlineData($"{MembersCall}|amendments=181 days|amend-meetings=2", "members call on 0, members amend on 362")]
    [InlineData("call-by=members|call-within=181 days|amend-meetings=2", "members call on 0, members amend on 182")]
    [InlineData("call-by=board", "members amend on 182")]
    [InlineData("meets=1 year|amendments=183 days", "members elect 6 on 547")]
    public void A_decision_waits_for_the_first_meeting_that_may_take_it(string rows, string steps) =>
        Assert.Equal(steps, Steps(Members, $"{Staggered}|{MembersAmend}|{rows}"));

    [Theory]
    [InlineData(
        $"{MembersAmend}|amend-needs=chair|amend-at=special|{MembersCall}",
        "members call on 182, members elect 1 on 182, members amend on 224"
    )]
    [InlineData($"{MembersAmend}|amend-needs=chair and mayor", "members elect 6 on 547")]
    [InlineData($"{MembersAmend}|amend-needs=board|board amend-consent=3 votes", "members elect 3 on 182, members amend on 182")]
    [InlineData($"{BoardAmends}|board amend=3 votes|board notice=7 days", "members elect 3 on 182, board amend on 189")]
    [InlineData(
        "nominate-by=chair or board|nominate-chair-by=automatic|chair lead=1 day",
        "members elect 1 on 182, chair nominate on 183, members elect 6 on 912"
    )]
    [InlineData("nominate-by=board or automatic", "members elect 6 on 547")]
    [InlineData("nominate-by=board", "")]
    [InlineData("elect-by=members|elect-needs=mayor", "")]
    public void The_members_first_win_the_bodies_whose_votes_they_need(string rows, string steps) =>
        Assert.Equal(steps, Steps(Members, $"{Staggered}|chair seats=1 by members|chair term=1 year|{rows}"));

    [Theory]
    [InlineData("", "members call on 0, members remove 9 on 42, members refill 9 on 42")]
    [InlineData("remove-at=annual", "members remove 9 on 182, members refill 9 on 182")]
    [InlineData("remove-notice=60 days", "members call on 0, members remove 9 on 60, members refill 9 on 60")]
    [InlineData("vacancy-by=board|board vacancy-free=no", "members call on 0, members remove 9 on 42, members refill 9 on 42")]
    [InlineData("vacancy-by=members|vacancy-free=no", "members elect 6 on 547")]
    [InlineData("vacancy-by=automatic|automatic vacancy-free=yes", "members elect 6 on 547")]
    [InlineData(
        "vacancy-by=members or board|vacancy-free=yes|vacancy-at=annual",
        "members call on 0, members remove 9 on 42, members refill 9 on 182"
    )]
    public void A_removal_counts_only_if_the_group_can_fill_the_seats(string rows, string steps) =>
        Assert.Equal(steps, Steps(Members, $"{Staggered}|{MembersCall}|{MembersRemove}|{rows}"));

    [Fact]
    public void The_seat_from_which_the_board_is_refilled_counts_too() =>
        Assert.Equal(
            (5, 5),
            Routes(
                Office,
                $"board seats=1 by mayor; 4 by members|mayor size=1|board term=1 year|remove-by=mayor|mayor remove-free=yes|{BoardRefills}"
            )[0].Seats
        );

    [Theory]
    [InlineData("2 by members; 3 by mayor; 1 ex officio", "all", "members remove 5 on 182, members refill 5 on 182")]
    [InlineData(
        "2 by members; 3 by mayor; 1 ex officio",
        "mayor",
        "members elect 1 on 182, members remove 3 on 182, members refill 3 on 182"
    )]
    [InlineData(
        "2 by members; 3 by mayor; 3 ex officio",
        "mayor",
        "members remove 3 on 182, members refill 3 on 182, members elect 2 on 547"
    )]
    [InlineData("3 by members; 3 by mayor", "members", "")]
    public void A_removal_reaches_only_the_seats_that_it_names(string seats, string scope, string steps) =>
        Assert.Equal(
            steps,
            Steps(Members, $"board seats={seats}|board retire=1|{MembersRemove}|remove-of={scope}|vacancy-by=members|vacancy-free=yes")
        );

    [Theory]
    [InlineData("board quorum=3", "members elect 3 on 182, members remove 6 on 182, board refill 6 on 182")]
    [InlineData("board notice=7 days|board vacancy-meetings=2", "members elect 3 on 182, members remove 6 on 182, board refill 6 on 196")]
    [InlineData("board quorum=4", "members elect 6 on 547")]
    [InlineData("board vacancy=4 votes", "members elect 6 on 547")]
    [InlineData("board vacancy-needs=mayor", "members elect 6 on 547")]
    [InlineData(
        "board vacancy-needs=chair|chair seats=1 by members|chair term=1 year|chair lead=10 days",
        "members elect 3 on 182, members elect 1 on 182, members remove 6 on 192, board refill 6 on 192"
    )]
    public void The_directors_who_are_left_fill_the_seats_if_they_can_still_decide(string rows, string steps) =>
        Assert.Equal(steps, Steps(Members, $"{Staggered}|{MembersRemove}|{BoardRefills}|{rows}"));

    [Theory]
    [InlineData("1 by members; 2 by mayor; 2 by guild", "", "members elect 1 on 182, members remove 4 on 182, board refill 4 on 182")]
    [InlineData(
        "1 by members; 2 by mayor; 2 by guild",
        "board vacancy-of=mayor and members",
        "members elect 1 on 182, members remove 4 on 182, board refill 2 on 182"
    )]
    [InlineData("2 by members; 3 by mayor; 1 ex officio", "", "members elect 2 on 182, members remove 3 on 182, board refill 3 on 182")]
    [InlineData("2 by members; 3 by mayor; 2 ex officio", "", "")]
    [InlineData("1 by members; 1 by mayor; 3 by guild", "board vacancy-of=mayor", "")]
    [InlineData("2 by members; 1 by mayor; 1 ex officio", "", "members elect 2 on 182, members remove 1 on 182, board refill 1 on 182")]
    [InlineData(
        "2 by members; 3 by mayor",
        $"{MembersCall}|board vacancy-of=mayor",
        "members call on 0, members remove 5 on 42, members refill 2 on 42, board refill 3 on 42"
    )]
    public void The_group_must_outvote_the_directors_whom_it_cannot_remove(string seats, string rows, string steps) =>
        Assert.Equal(steps, Steps(Members, $"board seats={seats}|{MembersRemove}|{BoardRefills}|{rows}"));

    [Theory]
    [InlineData("mayor", "guild", "members elect 3 on 182, members remove 2 on 182, board refill 2 on 182")]
    [InlineData("guild", "mayor", "members elect 3 on 182, members elect 1 on 182, chair remove 2 on 182, board refill 2 on 182")]
    public void Some_opponents_are_left_in_office_to_keep_a_quorum(string byMembers, string byChair, string steps) =>
        Assert.Equal(
            steps,
            Steps(
                Members,
                $"board seats=3 by members; 2 by mayor; 1 by guild|board quorum=4|{BoardRefills}|chair seats=1 by members|chair term=1 year"
                    + $"|remove-by=members or chair|remove-free=yes|chair remove-free=yes|remove-of={byMembers}|chair remove-of={byChair}"
            )
        );

    [Fact]
    public void The_group_does_not_remove_the_directors_whom_it_has_elected()
    {
        const string Seats = "board seats=3 by members; 1 by chair; 3 ex officio|board retire=1|chair seats=1 by members|chair term=1 year";

        Assert.Equal(
            "members elect 1 on 182, members elect 1 on 182, chair elect 1 on 182, members remove 2 on 182, members refill 2 on 182",
            Steps(Members, $"{Seats}|{MembersRemove}|remove-of=members")
        );
    }

    [Theory]
    [InlineData("9 or more", 42, 10, 19)]
    [InlineData("9 to 18", 182, 7, 13)]
    [InlineData("9 to 13", 182, 7, 13)]
    [InlineData("9 to 12", 547, 6, 9)]
    public void Seats_are_added_as_far_as_control_needs_and_the_size_allows(string size, int day, int held, int total)
    {
        var route = Assert.Single(Routes(Members, $"{Staggered}|board size={size}|{MembersCall}|add-by=members|add-free=yes"));

        Assert.Equal(day, route.Day);
        Assert.Equal((held, total), route.Seats);
        Assert.Equal(held, route.Acts.Sum(act => act.Seats));
    }

    [Theory]
    [InlineData("board seats=5 by members", "11 members on 182", 11)]
    [InlineData("board seats=4 by members; 3 ex officio", "17 members on 182", 17)]
    [InlineData("board seats=5 by members|board retire=half", "11 members on 547, 16 members on 182", 11)]
    [InlineData($"board seats=9 by members|{BoardAmends}|board amend=2 votes", "5 members on 182", 5)]
    public void A_proportional_election_takes_a_quota_for_each_seat(string rows, string figures, int votes)
    {
        var routes = Routes(Members, $"{rows}|board term=1 year|board method=proportional");

        Assert.Equal(figures, Figures(routes));
        Assert.Equal(votes, routes[0].Acts[0].Vote.Fewest());
    }

    [Theory]
    [InlineData(AnyoneJoins, "21 members on 547")]
    [InlineData($"{AnyoneJoins}|wait=182 days", "21 members on 547")]
    [InlineData($"{AnyoneJoins}|wait=183 days", "21 members on 912")]
    [InlineData($"{AnyoneJoins}|automatic admit-needs=board", "")]
    [InlineData("admit-by=automatic|automatic admit-free=no", "")]
    [InlineData("admit-by=board|board admit-free=yes", "")]
    public void Newcomers_need_an_open_door_and_serve_their_waiting_time(string rows, string figures) =>
        Assert.Equal(figures, Figures(Routes(Newcomers, $"{Staggered}|{rows}")));

    [Theory]
    [InlineData("2/3 of cast", 90, "2/3 of members", "21 members on 547, 40 members on 90 (further), 200 members on 42")]
    [InlineData("2/3 of cast", 91, "2/3 of members", "21 members on 547, 200 members on 42")]
    [InlineData("2/3 of cast", 90, "3/4 of cast", "21 members on 547, 60 members on 42")]
    [InlineData("majority of cast", 90, "2/3 of members", "21 members on 90, 200 members on 42")]
    public void A_route_between_cheapest_and_quickest_is_shown_if_it_alone_warns(string remove, int days, string amend, string figures)
    {
        var votes = $"{MembersRemove}|remove={remove}|remove-notice={days} days|{MembersAmend}|amend={amend}";

        Assert.Equal(figures, Figures(Routes(Newcomers, $"{Staggered}|{AnyoneJoins}|{MembersCall}|{votes}")));
    }
}
