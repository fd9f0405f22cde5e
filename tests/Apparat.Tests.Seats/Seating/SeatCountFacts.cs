using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>SeatCounter, AppointingOffices and JoinedUnderLeaderCounter on each side of a limit. Today is 15 January 2025.</summary>
public sealed class SeatCountFacts
{
    private const string Three = "Name,Appointed by,Term ends|Ada,Holt,2025-01-14|Bo,Holt,2025-01-15|Cy,Imrie,2030-01-01";

    [Theory]
    [InlineData("Grey 2020,Holt 2022", false)]
    [InlineData("Grey 2021,Holt 2022", true)]
    [InlineData("Grey 2018,Holt 2020,Imrie 2022", false)]
    [InlineData("Grey 2019,Holt 2020,Imrie 2022", true)]
    [InlineData("Grey 2010,Holt 2014,Imrie 2018,Grey 2022", true)]
    [InlineData("Joss 2006,Grey 2010,Holt 2014,Imrie 2018,Grey 2022", false)]
    [InlineData("Grey 2018,Grey 2022,Holt 2022", false)]
    [InlineData("Grey 2018,Holt 2018,Grey 2022,Holt 2022", true)]
    public void Appointers_hold_one_office_if_they_take_turns_of_two_years(string appointments, bool mayBeSeveral) =>
        Assert.Equal(mayBeSeveral, OutlookOf(appointments).Appointer.Office!.MayBeSeveral);

    [Theory]
    [InlineData(null, true)]
    [InlineData("Leader,From|Holt,2020", false)]
    public void The_holder_is_assumed_unless_a_table_of_leaders_names_them(string? leaders, bool isAssumed)
    {
        var outlook = OutlookOf("Grey 2010-01-01,Holt 2024-01-15", leaders);

        Assert.Equal(("Holt", isAssumed), (outlook.By, outlook.Appointer.IsAssumed));
    }

    [Theory]
    [InlineData(10, 5, 1)]
    [InlineData(11, 5, 2)]
    public void The_usual_remedies_stop_short_of_a_majority_and_renew_a_body_in_ten_years(int seats, int cap, int perYear)
    {
        var outlook = OutlookOf(string.Join(',', Enumerable.Repeat("Grey 2015", seats - 1).Append("Holt 2024")));

        Assert.Equal([cap, 0, 2, perYear], outlook.Remedies.Select(remedy => remedy.Number));
    }

    [Fact]
    public void A_member_holds_over_from_the_day_after_the_term() =>
        Assert.Equal(
            [true, false, false],
            Count(Three, Usual with { Reading = [("ended", "stay")] }).Bodies[0].Members.Select(member => member.HoldsOver)
        );

    [Fact]
    public void A_body_may_be_full_and_the_appointer_may_leave_today()
    {
        var options = Usual with { Seats = 3, Leaves = Usual.Today, Reading = [("ended", "stay")] };

        Assert.Equal(0, Count(Three, options).Bodies[0].Vacant);
        Assert.Contains("more than 2 seats", Assert.Throws<TableException>(() => Count(Three, options with { Seats = 2 })).Message);
        Assert.False(Count(Three, options).Bodies[0].Outlook!.Appointer.HasLeft);
        Assert.True(Count(Three, options with { Leaves = new(2025, 1, 14) }).Bodies[0].Outlook!.Appointer.HasLeft);
    }

    [Fact]
    public void Bodies_are_ranked_by_the_largest_share_and_then_by_size() =>
        Assert.Equal(
            ["Zoo", "Port", "Parks"],
            Count("Body,Name,Appointed by|Parks,Ada,Holt|Parks,Bo,Holt|Parks,Cy,Grey|Port,Di,Holt|Zoo,Ed,Grey|Zoo,Flo,Grey")
                .Bodies.Select(body => body.Name)
        );

    [Fact]
    public void A_change_within_the_year_counted_gives_a_range()
    {
        const string List = "Name,Appointed by,From,Until|Ada,Holt,2010,|Bo,Holt,2010,2020|Cy,Holt,2020,|Di,Holt,2021,";

        var holt = Count(List, Usual with { On = new(2020, 6, 1) }).Bodies[0].Appointers[0];

        Assert.Equal((1, 2, 3), (holt.AtLeast, holt.Seats, holt.AtMost));
    }

    [Fact]
    public void Who_comes_on_a_leaders_first_day_joined_under_neither_leader()
    {
        const string List =
            "Name,From,Until|Ada,2000-01-01,|Bo,2000-01-01,2011-02-28|Cy,2010-01-01,|Di,2011-03-01,|Ed,2012-04-01,|Flo,2015-01-01,";

        var leaders = Count(List, leaders: "Leader,From|Ada,2010-01-01|Kay,2015-01-01").Bodies[0].Leaders;

        Assert.Equal([(0, 2), (1, 2), (2, 3)], leaders[0].Steps.Select(step => (step.Joined, step.Colleagues)));
        Assert.Equal([(0, 5)], leaders[1].Steps.Select(step => (step.Joined, step.Colleagues)));
        Assert.Equal([(27, "2015-01-01"), (null, null)], leaders.Select(one => (one.MonthsToMajority, one.Until?.Iso)));
    }

    [Theory]
    [InlineData("Body,Name,From|Parks,Ada,2000|Parks,Bo,2020", "Ada")]
    [InlineData("Name,From|Kay,2000|Bo,2020", "Kay")]
    public void A_table_of_leaders_may_cover_other_bodies(string list, string leader) =>
        Assert.Equal(leader, Assert.Single(Count(list, leaders: "Body,Leader,From|Parks,Ada,2010|Zoo,Kay,2010").Bodies[0].Leaders).Leader);

    [Fact]
    public void A_majority_names_the_member_who_tipped_it()
    {
        const string List =
            "Name,Appointed by,From,Until|Ada,Grey,2000-01-01,2009-12-31|Bo,Grey,2001-01-01,|Cy,Holt,2002-01-01,|Di,Holt,2010-06-01,";

        Assert.Equal(
            ["Grey 2002-01-01 2/3 ", "Holt 2010-06-01 2/3 Di"],
            Count(List)
                .Bodies[0]
                .Majorities!.Select(spell => $"{spell.AppointedBy} {spell.From.Iso} {spell.Seats}/{spell.Of} {spell.TippedBy}")
        );
    }

    [Theory]
    [InlineData("Holt", "fits 2 names")]
    [InlineData("Nora Hotl", "The list has no")]
    public void A_typed_name_that_could_be_anothers_is_asked_about(string typed, string message)
    {
        var question = Assert.Throws<TableException>(() =>
            Count("Name,Appointed by|Ada,Nora Holt|Bo,Piers Holt", Usual with { By = typed })
        );

        Assert.Contains(message, question.Message);
        Assert.Equal(("by", "Nora Holt"), (question.Answers[0].Option, question.Answers[0].Value));
    }

    [Theory]
    [InlineData("Body,Name,From|Parks,Ada,2000", "Body,Leader,From|Zoo,Kay,2010", "no leader of these bodies")]
    [InlineData("Name,From|Ada,2000", "Body,Leader,From|Zoo,Kay,2010|Port,Joss,2010", "leaders of several bodies")]
    [InlineData("Name,From|Ada,2000|Bo,", "Leader,From|Kay,2010", "Bo (line 3) has no start")]
    public void Leaders_who_cannot_be_matched_are_refused(string list, string leaders, string message) =>
        Assert.Contains(message, Assert.Throws<TableException>(() => Count(list, leaders: leaders)).Message);

    [Theory]
    [InlineData(2013, true)]
    [InlineData(2014, false)]
    public void A_listed_leader_has_a_last_day_and_follows_those_who_were_done_before_the_table(int lastYear, bool followsGrey)
    {
        var outlook = OutlookOf($"Grey 2010,Grey {lastYear},Holt 2022", "Leader,From,Until|Holt,2014-01-01,2029-06-30");

        Assert.Equal(followsGrey, outlook.Appointer.Office!.Holders.SetEquals(["Grey", "Holt"]));
        Assert.Equal(followsGrey ? new DateOnly(2029, 6, 30) : null, outlook.Appointer.Leaves);
    }

    [Theory]
    [InlineData("2020-01-01", 1)]
    [InlineData("2020-01-02", 2)]
    [InlineData("2025-01-15", 2)]
    public void Present_members_joined_under_a_leader_until_the_day_of_the_next(string handover, int joined)
    {
        const string List = "Name,From|Ada,2000-01-01|Bo,2015-01-01|Cy,2020-01-01|Kay,2016-01-01";

        var kay = CountOnly(List, leaders: $"Leader,From|Joss,{handover}|Kay,2010-01-01").Bodies[0].Leaders[0];

        Assert.Equal((joined, 3, handover), (kay.Steps[0].Joined, kay.Steps[0].Colleagues, kay.Until?.Iso));
    }

    [Theory]
    [InlineData("2025-01-14", "2025-01-15")]
    [InlineData("2025-01-15", null)]
    public void A_leader_has_left_from_the_day_after_their_last(string last, string? gone)
    {
        var answer = CountOnly("Name,From,Until|Ada,2000,2012|Bo,2012,", leaders: $"Leader,From,Until|Kay,2010,{last}");

        Assert.Equal(gone, answer.Bodies[0].Leaders[0].Until?.Iso);
    }

    [Theory]
    [InlineData("Body,Name,From|Parks,Ada,2020", "Leader,From|Kay,2010", 1)]
    [InlineData("Name,Appointed by,From|Ada,Kay,2020", "Body,Leader,From|Zoo,Kay,2010", 1)]
    [InlineData("Body,Name,Appointed by,From|A,Ada,Kay,2020", "Body,Leader,From|A,Kay,2010|B,Joss,2010", 1)]
    [InlineData("Body,Name,From|Parks,Ada,2020|Zoo,Bo,2020", "Body,Leader,From|zoo,Kay,2010", 1)]
    [InlineData("Name,From|Kay,2000", "Body,Leader,From|Zoo,Kay,2010|Zoo,Joss,2015|Port,Holt,2010", 2)]
    [InlineData("Name,Appointed by,From|Ada,Kay,2020", "Body,Leader,From|Zoo,Kay,2010|Port,Joss,2010", 0)]
    [InlineData("Name,Appointed by,From|Ada,Kay,2020|Bo,Kay,", "Leader,From|Kay,2010", 0)]
    public void Leaders_are_counted_where_their_body_and_all_starts_are_known(string list, string leaders, int counted) =>
        Assert.Equal(counted, CountOnly(list, leaders: leaders).Bodies.Sum(body => body.Leaders.Count));

    [Fact]
    public void A_number_of_seats_is_for_one_body()
    {
        const string List = "Body,Name,Appointed by|Parks,Ada,Holt|Zoo,Bo,Holt";

        Assert.Equal("Which body has 5 seats?", Assert.Throws<TableException>(() => CountOnly(List, Usual with { Seats = 5 })).Message);
        Assert.Equal(4, Assert.Single(CountOnly(List, Usual with { Seats = 5, Body = "Zoo" }).Bodies).Vacant);
    }

    [Theory]
    [InlineData("Bo,Holt,2010,", 3, false)]
    [InlineData("Bo,Holt,2020-06-01,", 3, false)]
    [InlineData("Bo,Holt,2025-01-15,", 2, true)]
    [InlineData("Bo,Holt,2025-01-16,", 2, false)]
    [InlineData("Bo,Holt,2010,2015|Cy,Holt,2015,", 3, false)]
    [InlineData("Bo,Holt,2010,2022|Cy,Holt,2022,", null, false)]
    public void On_an_earlier_day_a_vacancy_counts_unless_the_list_has_the_changes_since(string rows, int? seats, bool isIncomplete)
    {
        var list = $"Name,Appointed by,From,Until|Ada,Holt,2010,|Vacant,Holt,,|{rows}";

        var body = CountOnly(list, Usual with { On = new(2020, 6, 1) }).Bodies[0];

        Assert.Equal((seats, isIncomplete), (body.Seats, body.IsIncomplete));
    }

    [Theory]
    [InlineData("Bo,Holt,2010,2023", "2022", "2023")]
    [InlineData("Bo,Holt,2010,", null, null)]
    [InlineData("Bo,Holt,2010,2023|Cy,Holt,2023,", null, null)]
    public void Later_departures_were_planned_if_all_have_one_and_nobody_followed(string rows, string? first, string? second)
    {
        var body = CountOnly($"Name,Appointed by,From,Until|{rows}|Ada,Holt,2010,2022", Usual with { On = new(2020, 6, 1) }).Bodies[0];

        Assert.Equal([first, second], body.Members.Select(member => member.TermEnds?.Iso));
    }

    [Theory]
    [InlineData("Bo,Holt,2025,1970", 2, 2)]
    [InlineData("Bo,Holt,2010,1955", 1, 2)]
    [InlineData("Bo,Holt,2010,1954", 1, 1)]
    public void This_years_arrival_has_happened_but_this_years_birthday_may_not_have(string row, int atLeast, int atMost)
    {
        var body = CountOnly($"Name,Appointed by,From,Born|Ada,Holt,2010,1970|{row}", Usual with { AgeLimit = 70 }).Bodies[0];

        Assert.Equal((atLeast, atMost), (body.Appointers[0].AtLeast, body.Appointers[0].AtMost));
    }

    [Theory]
    [InlineData("Holt", null, "Holt", 2)]
    [InlineData("Di", null, "Grey", 2)]
    [InlineData("Nora Holt", "Nora Holt", "Holt", 2)]
    [InlineData("Kay", "Kay", "Kay", 1)]
    [InlineData("Di", "Kay", "Kay", 0)]
    public void An_appointers_own_seat_counts_for_them_and_breaks_a_tie(string member, string? by, string foremost, int held)
    {
        var body = CountOnly($"Name,Appointed by|Ada,Grey|Bo,Grey|Cy,Holt|{member},Elected", Usual with { By = by }).Bodies[0];

        Assert.Equal((foremost, held), (body.Foremost!.AppointedBy, body.Foremost.Held));
    }

    [Fact]
    public void A_member_who_was_appointed_again_within_the_year_counted_is_in_no_doubt()
    {
        var body = CountOnly("Name,Appointed by,From,Until|Ada,X,2010,2020|Ada,X,2020,", Usual with { On = new(2020, 6, 1) }).Bodies[0];

        Assert.Equal([new("X", 1)], body.Appointers);
    }

    [Fact]
    public void A_body_without_an_appointer_comes_last() =>
        Assert.Equal("Zoo", CountOnly("Body,Name,Appointed by|Zoo,Ada,Elected|Parks,Bo,Holt|Parks,Cy,Elected").Bodies[^1].Name);

    [Fact]
    public void An_export_that_ends_every_seat_on_one_day_is_counted_on_that_day() =>
        Assert.Equal(new(2023, 5, 4), CountOnly("Name,Appointed by,From,Until|Ada,Holt,2010,2023-05-04|Bo,Holt,2012,2023-05-04").On);

    private static SeatOutlook OutlookOf(string appointments, string? leaders = null)
    {
        var rows = appointments.Split(',').Select((one, at) => $"|Person {at},{one.Replace(' ', ',')},2030");
        return Count($"Name,Appointed by,From,Term ends{string.Concat(rows)}", leaders: leaders).Bodies[0].Outlook!;
    }
}
