using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>The traps of published lists. A bar parts the rows.</summary>
public sealed class SeatListFacts
{
    private const string Years =
        "Name,Appointed by,From,Until|Ada,Holt,2001,2011|Bo,Holt,2001,2014|Cy,Holt,2001,|Di,Imrie,2011,|Ed,Imrie,2014,";
    private const string Survivors = "Name,Appointed by,Since|Ada,Holt,1998-04-01|Bo,Imrie,2015-04-01|Cy,Imrie,2017-04-01";

    [Theory]
    [InlineData(
        "first appointed by Holt",
        "Name,Appointed by,From,Until|Ada,Holt,2012-03-01,2025-01-19|Ada,Imrie,2025-01-10,|Bo,Imrie,2019-05-01,|Cy,Holt,2013-05-01,"
    )]
    [InlineData("first appointed by Holt", "Name,Appointed by|Ada,Holt /Imrie[Note 1]|Bo,Imrie[4]|Cy,Holt")]
    [InlineData("first appointed by Holt", "Name,Appointed by|Ada,Holt (2011) Imrie (2019)|Bo,IMRIE|Cy,Holt")]
    [InlineData("first appointed by Holt", "Name,Appointing President,Reappointing President|Ada,Holt,Imrie|Bo,Imrie,|Cy,Holt,")]
    [InlineData(
        "can be replaced now\n  30 June 2023  Ada",
        "Name,Appointed by,Since,Term ends|Ada,Imrie,2019-07-01,2023-06-30|Bo,Imrie,2021-07-01,2027-06-30|Cy,Holt,2024-07-01,2028-06-30"
    )]
    [InlineData(
        "taken to have left",
        "Name,Appointed by,Term start,Term end|Al,Holt,1990,1999|Jo,Holt,1990,1995|Lu,Holt,1995,2005|Cy,Holt,1990,|Ada,Imrie,1999,|Bo,Imrie,2005,"
    )]
    [InlineData(
        "1 who had left",
        "Name,Appointed by,Service|Al,Holt,199002011990–1999|Cy,Holt,199103011991–present|Ada,Imrie,200104012001–present|Bo,Imrie,200204012002–present"
    )]
    [InlineData("(2 of 5 seats)", "Name,Appointed by|Ada,Imrie|Bo,Imrie|Cy,Holt|Vacant,Holt|(vacancy),Imrie")]
    [InlineData(
        "1 that ended with senior status",
        "Judge,Appointed by,From,Senior status date,Until|Al,Holt,1995-02-01,2015-02-01,|Cy,Holt,1996-02-01,,|Ada,Imrie,2015-06-01,,|Bo,Imrie,2014-06-01,,"
    )]
    [InlineData(
        "senior status",
        "Judge,Active,Senior,Appointed.by,ActiveEndYear|Al,1980–99,1999–present,Holt,1999|Cy,1985–present,—,Holt,2018|Ada,2002–present[5],—,Imrie,2018|Bo,2003–,—,Imrie,2018"
    )]
    [InlineData(
        "trustee emerita",
        "Name,Title,Appointed by|Al,Trustee Emerita,Holt|Cy,Professor emeritus,Holt|Ada,Chair,Imrie|Bo,Trustee,Imrie"
    )]
    [InlineData(
        "no longer a member",
        "Name,Status,Appointing Authority|Al,Resigned,Holt|Cy,Active,Holt|Ada,Active,Imrie|Bo,Holdover,Imrie"
    )]
    [InlineData(
        "no longer a member",
        "Name,Appointed by,Since|Cy Lowe,Holt,2001|Ada Fenn,Imrie,2010|Bo Garth,Imrie,2011|Former members:,,|Al Orr,Holt,1999"
    )]
    [InlineData("reached during 2014 with the seat of Ed", Years)]
    [InlineData(
        "29 November 2016, the list's last day",
        "justice,appointed_by,end,start|Cy,Holt,2016-11-29,1990-01-05|Ada,Imrie,2016-11-29,2001-01-05|Bo,Imrie,2016-11-29,2002-01-05"
    )]
    [InlineData(
        "1 yet to start",
        "Name,Appointed by,Nomination Date,Oath|Cy,Holt,2001-01-05,2001-03-05|Ada,Imrie,2010-01-05,2010-03-05|Bo,Imrie,2011-01-05,2011-03-05|Al,Joss,2025-01-05,2025-03-05"
    )]
    [InlineData(
        "1 who had left",
        "Name,Appointed by (1),Start (1),End (1),Appointed by (2),Start (2),End (2)|Ada,Holt,1990,1995,Imrie,2010,|Bo,Imrie,2011,,,,|Cy,Holt,1991,,,,"
    )]
    [InlineData("3 members whose term has ended", "Name,Appointed by,Term Expires Dec 31|Ada,Imrie,2013|Bo,Imrie,2014|Cy,Holt,2015")]
    [InlineData(
        "Not used: \"Other appointments\"",
        "Name,Appointed by,Years in office,Other appointments|Ada,Imrie,2010–,Named to the harbour board in 1990|Bo,Imrie,2011–,|Cy,Holt,2001–,"
    )]
    [InlineData("first appointed by Holt", "Name,Appointed on the advice of|Ada,\"Holt (as member), Imrie (as chair)\"|Bo,Imrie|Cy,Holt")]
    [InlineData("by \"Governor\"", "Governor,Governor type,Appointed by|Ada,Parent,Imrie|Bo,Parent,Imrie|Cy,Foundation,Holt")]
    [InlineData(
        "1 who had left",
        "name,pres_name,dateofappointment,dateofretirement|Al,Holt,1990,2010|Ada,Imrie,2010,|Bo,Imrie,2011,|Cy,Holt,1991,"
    )]
    [InlineData(
        "column \"Pope_of_creation\"",
        "elector,elevated,Pope_of_creation|Ada,\"1978 , march 12\",Imrie|Bo,1985,Imrie|Cy,1961,Holt"
    )]
    [InlineData("namesakes", "Name,Appointed by|Ada,Imrie|Ada,Holt|Bo,Imrie")]
    [InlineData("\"Member id\"", "Member id,Name,Appointed by|1,Ada,Imrie|2,Ada,Imrie|3,Cy,Holt")]
    [InlineData("Counted once", "Name,Appointed by,From,Until|Ada,Imrie,2010,|Ada,Imrie,2012,2014|Bo,Imrie,2011,|Cy,Holt,2001,")]
    [InlineData("4 March 2027  Bo", "Name,Appointed by,Expiration Date|Ada,Imrie,6/30/27|Bo,Imrie,3/4/27|Cy,Holt,At pleasure")]
    [InlineData("2029  Bo", "Name,Appointed by,Term|Cy,Holt,2020-2024|Cy,Holt,2024-2028|Ada,Imrie,2022-2026|Bo,Imrie,until 2029")]
    [InlineData("(2 of 6 seats)", "Name,Appointed by|Ada Fenn,Imrie|Bo Garth (filling vacancy),Imrie|3 vacancies,Holt|Cy Lowe,Holt")]
    [InlineData("no vote", "Name,Appointed by,Voting|Al,Holt,no|Ada,Imrie,yes|Bo,Imrie,yes|Cy,Holt,yes")]
    public void A_trap_leaves_the_count_right_and_is_named(string said, string list)
    {
        var answer = Count(list);

        Assert.Equal(3, answer.Bodies.Single().Sitting);
        Assert.Equal([("Imrie", 2), ("Holt", 1)], answer.Bodies[0].Appointers.Select(a => (a.AppointedBy, a.Seats)));
        Assert.Contains(said, answer.ToText(1000), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("30-Jun-27", "2027-06-30")]
    [InlineData("30JUN2027", "2027-06-30")]
    [InlineData("\"Wednesday, June 30th, 2027\"", "2027-06-30")]
    [InlineData("2027-06-30T00:00:00.000Z", "2027-06-30")]
    [InlineData("06/30/2027 12:00:00 AM", "2027-06-30")]
    [InlineData("46568", "2027-06-30")]
    [InlineData("20270630", "2027-06-30")]
    [InlineData("30.6.2027 (2nd term)", "2027-06-30")]
    [InlineData("30 de junho de 2027", "2027-06-30")]
    [InlineData("1er août 2027", "2027-08-01")]
    [InlineData("8. Okt. 2027", "2027-10-08")]
    [InlineData("März 2027", "2027-03")]
    [InlineData("1814313600000", "2027-06-30")]
    [InlineData("1814331600", "2027-06-30")]
    [InlineData("Sept. 2027", "2027-09")]
    [InlineData("6/2027", "2027-06")]
    [InlineData("AGM 2027", "2027")]
    [InlineData("2027.0", "2027")]
    [InlineData("9999-12-31", null)]
    [InlineData("Life", null)]
    public void A_date_is_as_exact_as_it_is_written(string cell, string? date) =>
        Assert.Equal(date, Count($"Name,Appointed by,Term ends|Ada,Holt,2026-01-31|Bo,Holt,{cell}").Bodies[0].Members[1].TermEnds?.Iso);

    [Theory]
    [InlineData("leave-out", "Name,Appointed by,Term ends|Ada,Holt,2027-02-30|Bo,Holt,2027-03-30")]
    [InlineData("leave-out", "Name,Appointed by,From,To|Ada,Holt,1850,|Bo,Imrie,2010,")]
    [InlineData("leave-out", "Name,Appointed by,From,To|Ada,Holt,2001,Next admin|Bo,Imrie,2010,Still in office|Cy,Holt,2001,2009")]
    [InlineData("column", "Name,Since,Made by|Ada,2001,Holt|Bo,2002,Holt|Cy,2010,Imrie")]
    [InlineData("read-as", "Name,Appointed by,Term ends|Ada,Holt,03/04/2027|Bo,Holt,03/04/2028")]
    [InlineData("column", "Name,Appointed by,Start,From,Term ends|Ada,Holt,2019,2017,2028|Bo,Holt,2020,2017,2029")]
    [InlineData("column", "Name,Patron|Ada,Holt|Bo,Holt")]
    [InlineData("column", "Name,Nominated by,Appointed by|Ada,Holt,King|Bo,Imrie,King")]
    [InlineData("column", "Name,Appointed by,Ablauf|Ada,Holt,2027-03-30|Bo,Holt,2028-03-30")]
    [InlineData("column", "Agency,Name,Appointed by|Parks,Ada,Holt|Parks,Bo,Holt|Parks,Cy,Joss|Port,Di,Holt|Port,Ed,Joss|Port,Flo,Joss")]
    [InlineData("ended", "Name,Appointed by,Since,Term ends|Ada,Holt,2019,2022|Bo,Holt,2019,2023|Cy,Imrie,2024,2028")]
    [InlineData("only", "Year,Name,Appointed by|2023,Ada,Holt|2023,Bo,Holt|2024,Ada,Holt|2024,Bo,Imrie")]
    [InlineData("sections", "Name,Appointed by|Parks:,|Ada Fenn,Holt|Bo Garth,Holt|Harbour:,|Cy Lowe,Imrie|Di Marsh,Imrie")]
    [InlineData("leave-out", "Name,Appointed by,From,Until|Al,Holt,2021,2025|Cy,Holt,2021,2025|Ada,Imrie,2025,2029|Bo,Imrie,2023,2027")]
    [InlineData("leave-out", "Name,Appointed by|Al Bee (Past President),Holt|Cy Lowe,Holt|Ada Fenn,Imrie")]
    [InlineData("leave-out", "Name,Appointed by,Notes|Al,Holt,Resigned in March|Cy,Holt,|Ada,Imrie,")]
    public void A_doubt_is_a_question_that_its_first_answer_settles(string option, string list)
    {
        var first = Assert.Throws<TableException>(() => Count(list)).Answers[0];

        Assert.Equal(option, first.Option);
        Assert.NotEmpty(Count(list, Usual with { Reading = [(first.Option, first.Value)] }).Bodies[0].Members);
    }

    [Fact]
    public void Bodies_are_never_added_and_the_largest_share_comes_first() =>
        Assert.Equal(
            [("Harbour", 3, 4), ("Parks", 2, 3)],
            Count(
                "Body,Name,Appointed by|Parks,Ada,Holt|Parks,Bo,Holt|Parks,Cy,Imrie|Harbour,Ada,Imrie|Harbour,Di,Imrie|Harbour,Ed,Imrie|Harbour,Flo,Holt"
            )
                .Bodies.Select(body => (body.Name, body.Appointers[0].Seats, body.Sitting))
        );

    [Fact]
    public void On_a_later_day_a_listed_successor_has_the_seat_alone()
    {
        const string list = "Name,Appointed by,Since,Term ends|Al,Holt,2021-07-01,2025-06-30|Bo,Imrie,2025-07-01,2029-06-30";

        Assert.Equal("Bo", Assert.Single(Count(list, Usual with { On = new(2025, 8, 1) }).Bodies[0].Members).Name);
    }

    [Fact]
    public void Present_members_show_no_past_majority()
    {
        Assert.Null(Count(Survivors).Bodies[0].Majorities);
        Assert.Null(Count("Name,Appointed by,Start,End|Ada,Holt,2015,2021|Bo,Holt,2017,2023|Cy,Imrie,2020,2026").Bodies[0].Majorities);
        Assert.Contains(
            "cannot show a majority",
            Count(Survivors, Usual with { On = new(2000, 1, 1) }).Verdict[^1],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_last_few_of_a_list_of_former_members_are_no_majority() =>
        Assert.Equal(
            ["Holt"],
            Count("Name,Appointed by,From,To|Ada,Holt,1980,1990|Bo,Holt,1980,1995|Cy,Holt,1980,1995|Di,Imrie,1990,2005")
                .Bodies[0]
                .Majorities!.Select(s => s.AppointedBy)
        );

    [Fact]
    public void Within_a_year_of_change_the_count_is_a_range() =>
        Assert.All(Count(Years, Usual with { On = new(2014, 6, 1) }).Bodies[0].Appointers, a =>
            Assert.Equal((1, 2), (a.AtLeast, a.AtMost))
        );

    [Fact]
    public void Within_a_month_of_leaving_a_recount_has_the_top_of_that_range()
    {
        const string List = "Name,Appointed by,From,Until|Ada,Holt,2001-01,2014-06|Bo,Holt,2001-01,|Cy,Imrie,2014-06,";
        var folder = new RecountFileLoader(
            [Pasted(List) with { Table = RecountFileLoader.Members }],
            [],
            TestContext.Current.CancellationToken
        );
        var roster = new RosterReader(folder, null, [], new Dictionary<string, string>()).Find("")!;

        foreach (var (day, sitting) in roster.On([new(2014, 5, 31), new(2014, 6, 1), new(2014, 6, 29), new(2014, 7, 1)]))
            Assert.Equal(
                (day, sitting.Length),
                (day, Count(List, Usual with { On = day }).Bodies[0].Appointers.Sum(count => count.AtMost))
            );
    }

    [Fact]
    public void Members_without_an_appointer_count_but_win_nothing() =>
        Assert.Equal(
            "Holt appointed 1 of 5 sitting members.",
            Count("Name,Appointed by|Ada,None (reassignment)|Bo,—|Cy,Elected|Di,Elected|Ed,Holt").Verdict[1]
        );

    [Fact]
    public void An_age_limit_is_the_users_and_ends_a_seat_before_the_term_does()
    {
        const string list =
            "Name,CreatedBy,Born,Eligible,Term ends|Ada,Holt,15-Jan-45,True,2030|Bo,Holt,20-Mar-46,True,2030|Cy,Holt,20-Mar-60,True,2030";
        var limited = Count(list, Usual with { AgeLimit = 80, By = "Imrie", Seats = 3 });

        Assert.Equal((3, 2), (Count(list).Bodies[0].Sitting, limited.Bodies[0].Sitting));
        Assert.Equal("2026-03-20", limited.Bodies[0].Outlook!.Course.Majority!.On.Iso);
        Assert.Contains("Eligible disagrees with the age limit for Ada. The age decides.", limited.Reading);
    }

    [Fact]
    public void Those_placed_by_appointees_are_counted_apart()
    {
        var start = Count("Name,Appointed by,Term ends|Ada,Holt,2030|Bo,Ada,2030|Cy,Bo,2030|Di,Joss,2030", Usual with { By = "Holt" })
            .Bodies[0]
            .Outlook!.Course.Start;

        Assert.Equal((1, 2), (start.Held, start.Indirect));
    }

    [Theory]
    [InlineData("Holt", "Imrie", "2027")]
    [InlineData("Senate", "Mayor", null)]
    public void A_person_is_assumed_to_succeed_a_person_but_no_office_another(string earlier, string later, string? majority) =>
        Assert.Equal(
            majority,
            Count(
                $"Name,Appointed by,Since,Term ends|Ada,{earlier},2015,2027|Bo,{earlier},2016,2028|Cy,{later},2022,2034",
                Usual with
                {
                    By = later,
                }
            )
                .Bodies[0]
                .Outlook!.Course.Majority?.On.Iso
        );

    [Fact]
    public void An_appointer_who_is_marked_as_former_leaves_their_seats_to_the_present_one()
    {
        var answer = Count("Name,Appointed by,Term ends|Ada,Mayor Holt (former),2027|Bo,Mayor Holt (former),2028|Cy,Mayor Imrie,2030");

        Assert.Equal("2027", answer.Bodies[0].Outlook!.Course.Majority?.On.Iso);
    }

    [Fact]
    public void On_a_board_that_two_offices_fill_a_mayor_follows_a_mayor()
    {
        var outlook = Count(
            "Name,Appointed by,Since,Term ends|Ada,Mayor Holt,2009,2027|Bo,Mayor Holt,2010,2028|Cy,Mayor Holt,2011,2029"
                + "|Di,Mayor Imrie,2014,2031|Ed,Mayor Imrie,2015,2031|Flo,Gov. Joss,2008,2027|Gus,Senator Kay,2013,2027"
        )
            .Bodies[0]
            .Outlook!;

        Assert.Equal(("Mayor Imrie", "Mayor Holt", "2028"), (outlook.By, Assert.Single(outlook.Succeeds), outlook.Course.Majority?.On.Iso));
    }

    [Fact]
    public void A_name_after_each_day_is_the_appointer_if_the_user_says_so()
    {
        const string List = "Name,Since|Ada,3 May 2019[a] Imrie|Bo,4 June 2020 Imrie|Cy,1 May 2011 Holt";

        var answer = Assert.Throws<TableException>(() => Count(List)).Answers[0];

        Assert.StartsWith("Imrie appointed 2 of 3", Count(List, Usual with { Reading = [(answer.Option, answer.Value)] }).Verdict[0]);
    }

    [Fact]
    public void A_surname_of_two_appointers_is_a_question() =>
        Assert.Equal(
            ["A. Holt", "B. Holt"],
            Assert
                .Throws<TableException>(() => Count("Name,Appointed by|Ada,A. Holt|Bo,B. Holt", Usual with { By = "Holt" }))
                .Answers.Select(a => a.Value)
        );

    [Fact]
    public void Neither_a_leader_nor_a_colleague_who_came_back_joined_under_them()
    {
        const string list =
            "person,from,until|Ada,2000-01,|Bo,2000-01,2003-01|Cy,2001-04,2004-01|Di,2002-01,|Ed,2003-07,|Bo,2005-01,|Flo,2010-02,";
        var leaders = Count(list, leaders: "leader,from|Ada,2001-04|Di,2009-01").Bodies[0].Leaders;

        Assert.Equal([(27, 2, 3), (null, 1, 4)], leaders.Select(l => (l.MonthsToMajority, l.Steps[^1].Joined, l.Steps[^1].Colleagues)));
        Assert.Equal("2 of 3 sitting members joined under Holt.", Count("Name,Joined under|Ada,Holt|Bo,Holt|Cy,Imrie").Verdict[0]);
    }

    [Theory]
    [InlineData(true, Survivors)]
    [InlineData(true, "person,from,until,died|Alder,2010-05,2016-02,yes|Birch,2010-05,2018-05,no|Cedar,2010-05,,no")]
    [InlineData(false, "Name,Appointed by,Budget,Merger|Ada,Holt,yes,no|Bo,Imrie,no,no")]
    [InlineData(false, "Motion,Date,Name,Appointed by,Position|Budget,2024-01-05,Ada,Holt,for|Budget,2024-01-05,Bo,Imrie,against")]
    [InlineData(false, "The chair is appointed by the board, and serves a year.|The board meets, as needed.|Members pay, yearly.")]
    public void A_list_of_members_is_told_from_votes_and_rules(bool isList, string text) =>
        Assert.Equal(isList, SeatListDetector.AreIn(Pasted(text), TestContext.Current.CancellationToken));
}
