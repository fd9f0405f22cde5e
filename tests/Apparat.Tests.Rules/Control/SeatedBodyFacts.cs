using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>The seats of a <see cref="SeatedBody"/>, their <see cref="SeatSchedule"/>, and what a <see cref="RouteVote"/> takes.</summary>
public sealed class SeatedBodyFacts
{
    [Theory]
    [InlineData("", 7, false, true, null)]
    [InlineData("board size=1", 1, true, false, null)]
    [InlineData("board size=up to 1", 1, true, true, 0)]
    [InlineData("board size=3 to 5", 5, true, true, 0)]
    [InlineData("board size=3 to 12", 7, true, true, 5)]
    [InlineData("board size=9 or more", 9, true, true, null)]
    [InlineData("board seats=4 by members", 4, true, false, null)]
    [InlineData("board size=5|board seats=6 by members", 6, true, true, null)]
    public void An_open_size_is_taken_as_near_to_seven_as_the_rules_allow(string rows, int size, bool isBounded, bool isAssumed, int? room)
    {
        var board = Organise(rows).Board;

        Assert.Equal((size, isBounded, isAssumed, room), (board.Size, board.HasSize, board.IsSizeAssumed, board.Room));
    }

    [Theory]
    [InlineData("board seats=2 ex officio; 1 by mayor; the rest by members", "1 mayor, 6 members", 0)]
    [InlineData("board seats=up to 1 by board; the rest by members", "1 board, 8 members", 0)]
    [InlineData("board seats=up to 12 by members; up to 6 by board", "6 members, 3 board", 0)]
    [InlineData("board seats=up to 6 by members; up to 6 by board", "5 members, 4 board", 0)]
    [InlineData("board seats=9 by members; the rest by board", "9 members", 0)]
    [InlineData("board seats=2 by mayor; some by members; some by board", "2 mayor", 7)]
    [InlineData("elect-by=members", "9 members", 0)]
    [InlineData("elect-by=members or board", "", 9)]
    public void Nine_seats_are_shared_among_those_who_fill_them(string rows, string shares, int unexplained)
    {
        var board = Organise($"board size=9|{rows}").Board;

        Assert.Equal(shares, string.Join(", ", board.Classes.Select(seats => $"{seats.Seats} {seats.Chooser}")));
        Assert.Equal(unexplained, board.Unexplained);
    }

    [Theory]
    [InlineData("", "", false)]
    [InlineData("elect-by=members|elect-at=annual", "7 on 182, 7 on 547, 7 on 912", false)]
    [InlineData("board term=1 year", "7 on 182, 7 on 547, 7 on 912", false)]
    [InlineData("board term=13 months", "7 on 182, 7 on 912, 7 on 1642", true)]
    [InlineData("board term=3 years|board retire=one third", "3 on 182, 2 on 547, 2 on 912", false)]
    [InlineData("board retire=9", "7 on 182, 7 on 547, 7 on 912", false)]
    public void Seats_come_up_at_annual_meetings_by_term_or_in_turn(string rows, string rounds, bool endsTogether)
    {
        var schedule = ScheduleOf(Organise($"board seats=7 by members|{rows}"));

        Assert.Equal((rounds, endsTogether), (FirstRounds(schedule), schedule.EndsTogether));
    }

    [Theory]
    [InlineData(new[] { 400, 10, 10 }, "2 on 10, 1 on 400", false)]
    [InlineData(new[] { 400 }, "2 on 182, 1 on 400", true)]
    public void A_list_of_present_terms_replaces_the_assumed_days(int[] days, string rounds, bool isAssumed)
    {
        SittingTerm[] others = [new("panel", 0, "Ada", 1), new("board", 1, "Basil", 2), new("board", 0, "Celia", null)];
        var terms = new SittingTerms(new(2026, 1, 1), [.. others, .. days.Select(day => new SittingTerm("board", 0, "Dora", day))]);

        var schedule = ScheduleOf(Organise("board seats=3 by members; 1 by mayor|board term=1 year", new() { Terms = terms }));

        Assert.Equal((rounds, isAssumed), (FirstRounds(schedule), schedule.IsAssumed));
    }

    [Fact]
    public void A_group_gains_seats_until_its_own_come_up_again()
    {
        var schedule = ScheduleOf(Organise($"{Staggered}|board term=3 years|board lead=10 days"));

        Assert.Equal<HeldSeats>([new(547, 557, 2, 1), new(912, 922, 4, 2), new(1277, 1287, 6, 3)], schedule.Win(547, _ => 2).ToList());
        Assert.Equal(["board retire=3", "board lead=10 days"], schedule.Sources.Select(source => source.Quote));
    }

    [Theory]
    [InlineData("", 11, 21)]
    [InlineData("ordinary=2/3 of cast", 14, 40)]
    [InlineData("ordinary=2/3 of cast|amend=1/2 of cast", 11, 21)]
    [InlineData("amend=10 votes", 10, 10)]
    [InlineData("amend=10% of members", 10, 12)]
    [InlineData("amend=101 votes", null, 101)]
    [InlineData("quorum=30", 16, 21)]
    [InlineData("quorum=50", 30, 30)]
    [InlineData("amend-request=25", 25, 25)]
    [InlineData("amend=1/2 of cast and 5 votes", 11, 21)]
    [InlineData("amend=1/3 of cast and 10 votes", 10, 10)]
    [InlineData("amend=1/3 of cast and 10% of members", 10, 12)]
    public void A_group_must_outvote_the_usual_voters_and_make_up_the_quorum(string rows, int? members, int? newcomers)
    {
        var vote = Organise(rows).VoteOf(BodyIds.Members, RuleIds.Amend);

        Assert.Equal((members, newcomers), (vote.Fewest(), vote.Fewest(areNew: true)));
    }

    [Fact]
    public void After_a_removal_the_empty_seats_are_vacant_and_the_other_directors_vote_against()
    {
        var tally = Organise(Staggered).VoteOf(BodyIds.Board, RuleIds.Vacancy).TallyOfRemaining(people: 3, remaining: 5);

        Assert.Equal("3 to 2, 4 vacant", $"{tally.Yes} to {tally.No}, {tally.Vacancies} vacant");
    }

    [Theory]
    [InlineData("call", "request=5", 5, 5)]
    [InlineData("call", "request=10|ordinary=1/2 of cast", 10, 10)]
    [InlineData("nominate", "request=5|nominate-request=25", 25, 25)]
    [InlineData("nominate", "request=5", 0, 1)]
    public void A_petition_needs_only_its_own_signatures(string decision, string rows, int signatures, int people)
    {
        var vote = Assert.Single(Organise($"{decision}-by=members|{rows}").Ways(decision)).Vote;

        Assert.Equal(signatures, vote.SignaturesAt(vote.TallyOf(people)));
        Assert.Equal(people, vote.Fewest());
    }

    [Theory]
    [InlineData("board notice=6 clear days", 7)]
    [InlineData("board notice=5 working days", 7)]
    [InlineData("board notice=3 working days", 5)]
    [InlineData("board notice=12 months", 365)]
    [InlineData("board notice=14 months", 425)]
    [InlineData("board notice=7 days ?? 10 days", 10)]
    [InlineData("board notice=7 days|board delivery=2 days", 9)]
    [InlineData("board notice=7 days|members delivery=2 days", 7)]
    [InlineData("board delivery=2 days", 0)]
    public void Notice_is_counted_in_calendar_days_with_the_delivery_of_the_same_body(string rows, int days) =>
        Assert.Equal(days, Organise(rows).VoteOf(BodyIds.Board, RuleIds.Ordinary).Notice);

    private static SeatSchedule ScheduleOf(Organisation organisation) => organisation.ScheduleOf(organisation.Board.Classes[0]);

    private static string FirstRounds(SeatSchedule schedule) =>
        string.Join(", ", schedule.Rounds.Take(3).Select(round => $"{round.Seats} on {round.Day}"));
}
