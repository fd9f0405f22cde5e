using System.Text.Json.Nodes;

namespace Apparat.Tests.Recounting;

/// <summary>Files of votes in the layouts that publishers use.</summary>
public sealed class PublishedVotesFacts : OnFilesOfVotes
{
    private const string Sides = "Ann,for,for / Bob,against,for / Cy,against,against / Dee,for,against / Eve,for,against";

    private const string Renamed = "Motion,Name,uid,Vote / Sell,Al,1,y / Sell,Bo,2,y / Sell,Cy,3,n / Let,Bert,1,y";

    private static readonly string Here = $"{Golden.Root}/tests/Apparat.Tests.Seats/Recounting";

    [Theory]
    [InlineData("vote,date,Ann,Bob,Cy,Dee,Eve / Sell,2023-06-01,yes,no,no,yes,yes / Audit,2023-07-21,yes,yes,no,no,no")]
    [InlineData(
        "Recorded votes /  / Date;Motion;Ann;Bob;Cy;Dee;Eve / 1.6.2023;Sell;Ja;Nein;Nein;Ja;Ja / 21.7.2023;Audit;Ja;Ja;Nein;Nein;Nein"
    )]
    [InlineData($"Councillor,Sell,Audit / Date,2023-06-01,2023-07-21 / {Sides}")]
    [InlineData($"vote,Sell,Audit / date,2023-06-01,2023-07-21 / {Sides}")]
    [InlineData($",2023-06-01,2023-07-21 / ,Sell,Audit / {Sides}")]
    [InlineData(
        "Date,Motion,Ayes,Noes / 1 June 2023,Sell,\"Ann, Dee and Eve\",\"Bob, Cy\" / \"Friday, July 21, 2023\",Audit,\"Ann, Bob\",\"Cy, Dee, Eve\""
    )]
    [InlineData("Motion,Date,Ann,Bob,Cy,Dee,Eve / Sell,20230601,1,2,2,1,1 / Audit,45128,1.0,1,2,2,2", "--side", "1=for,2=against")]
    public async Task A_grid_and_a_list_of_the_same_ballots_give_the_same_json(string rows, params string[] options)
    {
        Table("members.csv", Five);
        Table(
            "ballots.csv",
            List("vote,date,name,side", (vote, name, yes) => $"{vote.Title},{vote.Day},{name},{(yes ? "for" : "against")}")
        );
        var list = await Count(Path(""), "--by", "Mayor");

        Assert.Equal("2 1 1", Fields(list["totals"], "decided made blocked"));
        Assert.Equal(list.ToString(), (await Count(Table("grid.csv", rows), ["--by", "Mayor", .. options])).ToString());
    }

    [Fact]
    public async Task Rows_of_a_grid_that_have_no_ballots_are_used_or_named()
    {
        var json = await Count(
            Table("grid.csv", $",2023-06-01,2023-07-21 / Theme,Money,Money / ,Sell,Audit / {Sides} / Total,3,2 / ,PASS,FAIL")
        );

        Assert.Equal(["Sell 3 2", "Audit 2 3"], Scores(json));
        Assert.Equal(["carried", "lost"], OfVotes(json, "recorded_result"));
        Assert.Contains("Columns that are not used: Theme, Total.", Notices(json));
    }

    [Theory]
    [InlineData("Sell 2 1", "Motion,Date,Name,Vote / Sell,2023-06-01,Ann,yes / SELL,2023-06-01,Bob,no / ,2023-06-01,Cy,yes")]
    [InlineData("Sell 2 1", "Motion,Date,Approved,Ann,Bob,Cy / Sell,2023-06-01,yes,yes,no,yes")]
    [InlineData("Sell 2 1", "Date,Motion,Ayes,Noes / 2023-06-01,Sell,Ann & Cy,Bob / 2023-07-21,Audit,Unanimous,")]
    [InlineData("Sell 2 1|Audit 2 2", "Name,Sell,Audit / Date,2023-06-01,2023-07-21 / Abe,,no / Ann,yes,yes / Bob,no,no / Cy,yes,yes")]
    [InlineData("7 2 1", "roll_call_id,name,vote,vote_desc / 7,Ann,1,Yea / 7,Bob,2,Nay / 7,Cy,1,Yea")]
    [InlineData("v1 1 1|v2 2 1", "name,surname,v1,v2 / Jo,Lee,For,For / Jo,Ray,Against,For / Al,Roe,NotVoting,Against")]
    [InlineData("7 2 1|8 1 1|9 1 0", ",Ann,Bob,Cy / 7,yes,no,yes / 8,yes,no,vacant / 9,vacant,yes,vacant")]
    [InlineData("Let 1 2|Sell 2 1", "Result,Motion,Ann,Bob,Cy / Failed,Let,n,n,y / Passed,Sell,y,n,y")]
    [InlineData("Sell 1 1", "Motion,Name,Yes,No / Sell,Ann,1,0 / Sell.,Bob,NA,1 / Sell,Cy,0,0 / Total,,7,5")]
    [InlineData("Let 3 0|Sell 2 1", "Motion,Ayes,Noes / Sell,\"Ann\nRoe, Cy\",Bob / Let,\"Ann Roe, Bob, Cy\",")]
    [InlineData("Rate 1,5 2 1", "Date;Rate;Ann;Bob;Cy / 2023-06-01;1,5;1,50;1,75;1,5")]
    [InlineData("v1 2 1|v2 2 1", "Name,State,v1,v2 / Roe,TX,y,y / Roe,NJ,n,y / Lee,TX,y,n", "--column", "name=Name + State")]
    [InlineData("Sell 1 1|Sell (2) 2 0", "Motion,Date,Al,Bo / Sell,6/21/2023,y,n / Sell,06/21/2023,y,y")]
    [InlineData("7 2 1", ",,,Id,1,2,3 / ,,,Name,Al,Bo,Cy / Date,Room,Serial,,1,2,3 / 2023-06-01,Hall,7,,y,n,y", "--column", "vote=Serial")]
    [InlineData("Buy 3 1|Sell 3 1", "Motion,For,Against / Sell,\"Roe\nLee\nKim\",Fox / Buy,\"Roe, Lee, Kim\",Fox")]
    [InlineData("Sell 3 1", "Motion,For,Against / Sell,\"Roe, Ann; Lee, Bob and Kim, Cy\",\"Fox, Di\"")]
    [InlineData("Rate 1500 2 1", "Date;Rate;Ann;Bob;Cy / 2023-06-01;1500;1,500;1750;1500")]
    public async Task No_ballot_is_lost_and_none_is_invented(string scores, string rows, params string[] options) =>
        Assert.Equal(scores.Split('|'), Scores(await Count(Table("votes.csv", rows), options)));

    [Fact]
    public async Task Titles_and_totals_in_minutes_are_no_part_of_a_name()
    {
        var json = await Count(Table("a.csv", "Motion,Ayes,Noes / Sell,Councillors Roe and Day (2),Cllr Lee (1)"));

        Assert.Equal(["Day", "Lee", "Roe"], json["shown"]![0]!["members"]!.AsArray().Select(m => (string)m!["name"]!));
    }

    [Fact]
    public async Task An_old_workbook_with_merged_cells_is_read() =>
        Assert.Equal(["Audit 1 2", "Sell 2 1"], Scores(await Count($"{Here}/merged.xls")));

    [Fact]
    public async Task The_result_is_the_column_that_says_whether_a_motion_passed()
    {
        var rows = List("Motion,Date,Name,Vote,Area,Stage,Passed", (vote, name, yes) =>
            $"{vote.Title},{vote.Day},{name},{(yes ? "yes" : "no")},Not specified,Final,{(vote.Title == "Sell" ? 1 : 0)}"
        );

        Assert.Equal(["carried", "lost"], OfVotes(await Count(Table("council.csv", rows)), "recorded_result"));
    }

    [Fact]
    public async Task A_folder_with_its_own_column_of_weights_in_words_opens()
    {
        Table("members.csv", Five);
        Table(
            "ballots.csv",
            List("vote,date,name,side,weight", (vote, name, yes) => $"{vote.Title},{vote.Day},{name},{(yes ? "for" : "against")},high")
        );

        Assert.Contains(Notices(await Count(Path(""))), notice =>
            notice.StartsWith("Not used in ballots.csv: weight", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_member_may_have_a_name_that_is_a_usual_heading() =>
        Assert.Equal(
            ["Sell 2 1"],
            Scores(await Count(Table("grid.csv", "Motion,Date,Passed,Ward,Bill,Day / Sell,2023-06-01,yes,yes,no,yes")))
        );

    [Fact]
    public async Task A_list_is_known_by_its_headings_and_its_unused_columns_are_named()
    {
        var id = 0;
        var rows = List(
            "Vote Detail Id;Vote Date;Vote Number;Agenda Description;Council Member;Party;Vote;Decision;Is Chair",
            (vote, name, yes) =>
                $"{id++};{vote.Day} 14:{id:00};{vote.Title.Length};{vote.Title};{name};{(name[0] > 'C' ? "Red" : "Blue")};{(yes ? "In Favour" : "In Opposition")};{(vote.Title == "Sell" ? "Carried" : "Lost")};No"
        );
        var json = await Count(Table("council.csv", rows), "--by", "Red");

        Assert.Equal(["4 Sell carried true", "5 Audit lost true"], OfVotes(json, "vote description recorded_result decided"));
        Assert.Contains("Columns that are not used: Vote Detail Id, Is Chair.", Notices(json));
    }

    [Fact]
    public async Task Two_motions_on_one_item_are_told_from_each_other_by_another_column()
    {
        var id = 0;
        var rows = List("_id,First Name,Last Name,Date/Time,Agenda Item #,Stage,Vote", (vote, name, yes) =>
            $"{id++},{name},Roe,2023-06-01 10:00 AM,EX1.1,{vote.Title},{(yes ? "Yes" : "No")}"
        );
        var json = await Count(Table("city.csv", rows));

        Assert.Equal(["EX1.1 3 2", "EX1.1 (2) 2 3"], Scores(json));
        Assert.Equal("Ann Roe", (string)json["shown"]![0]!["members"]![0]!["name"]!);
    }

    [Fact]
    public async Task A_column_for_each_side_is_read() =>
        Assert.Equal(
            ["Sell 3 2", "Audit 2 3"],
            Scores(
                await Count(
                    Table(
                        "marks.csv",
                        List("Title,Datum,Name,ja,nein", (vote, name, yes) => $"{vote.Title},{vote.Day},{name},{(yes ? "1,0" : "0,1")}")
                    )
                )
            )
        );

    [Fact]
    public async Task Files_are_joined_by_their_ids_and_namesakes_stay_apart()
    {
        Table(
            "member_votes.csv",
            "vote_id,member_id,position / 1,1,FOR / 1,2,FOR / 1,3,AGAINST / 2,1,AGAINST / 2,2,DID_NOT_VOTE / 2,3,AGAINST"
        );
        Table("members.csv", "id,first_name,last_name / 1,Ann,Lee / 2,Ann,Lee / 3,Bob,Ray");
        Table(
            "votes.csv",
            "id,timestamp,display_title,count_for,count_against / 1,2023-06-01T12:00:00,Sell,2,1 / 2,2023-07-21T12:00:00,Audit,0,3"
        );
        var json = await Count(Path(""));

        Assert.Equal(["1 2 1", "2 0 2"], Scores(json));
        Assert.Equal(["Ann Lee (1)", "Ann Lee (2)", "Bob Ray"], json["shown"]![0]!["members"]!.AsArray().Select(m => (string)m!["name"]!));
        Assert.Contains(Notices(json), notice => notice.StartsWith("In 1 vote the names do not add up", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_file_for_each_vote_is_read_as_one_list()
    {
        Table("sell.csv", "Name,Vote / Ann,yes / Bob,no / Cy,yes");
        Table("audit.csv", "Name,Vote / Ann,no / Bob,no / Cy,yes / Cy,yes");

        Assert.Equal(["audit 1 2", "sell 2 1"], Scores(await Count(Path(""))));
    }

    [Fact]
    public async Task A_ballot_that_two_files_have_counts_once()
    {
        Table("old.csv", "Motion,Name,Vote / Sell,Ann,yes / Sell,Bob,no / Let,Ann,no / Let,Bob,no");
        Table("new.csv", "Motion,Name,Vote / Let,Ann,no / Let,Bob,no / Buy,Ann,yes / Buy,Bob,yes");

        Assert.Equal(["Buy 2 0", "Let 0 2", "Sell 1 1"], Scores(await Count(Path(""))));
    }

    [Fact]
    public async Task A_list_of_rates_is_no_grid()
    {
        var file = Table(
            "a.csv",
            List("date,set_rate,member,wanted,skew", (vote, name, yes) => $"{vote.Day},0.5,{name},{(yes ? "0.5" : "0.75")},0.5")
                + " / 2023-08-01,1,Ann,1,1"
        );

        Assert.Contains("finds no ballots", (await Run("recount", file, "--json")).Error, StringComparison.Ordinal);
        Assert.Equal(
            ["set_rate 0.5 3 2", "set_rate 0.5 2 3", "set_rate 1 1 0"],
            Scores(await Count(file, "--column", "side=wanted", "--column", "result=set_rate"))
        );
    }

    [Theory]
    [InlineData("Motion,Al Roe,B. Al Roe,Cy / Sell,y,,n / Let,,y,n", "\"Al Roe\" and \"B. Al Roe\"", true)]
    [InlineData("Motion,Al Shultz,Al Schultz,Cy / Sell,y,,n / Let,,y,n", "\"Al Shultz\" and \"Al Schultz\"", true)]
    [InlineData("Motion,Al Roe,B. Al Roe,Cy / Sell,y,y,n / Let,,y,n", "nearly the same", false)]
    [InlineData(
        "Motion,Name,Party,Vote / Sell,Al,Red,y / Sell,Cy,Red,n / Let,Al,,y / Let,Cy,Red,y",
        "change their group, such as Al",
        true
    )]
    [InlineData("Motion,Al,Bo,Cy / Sell,y,y,n", "by simple majority", true)]
    [InlineData("Motion,Result,Al,Bo,Cy / Sell,carried,y,y,n", "by simple majority", false)]
    [InlineData("Motion,Al,Bo / Buy,, / Sell,y,n / Hire,-,- / Let,y,y", "2 rows without a ballot, the first in line 2", true)]
    [InlineData("Motion,Name,Vote / Sell,Al,y / Sell,Bo,n / Let,Al,", "1 row without a ballot, in line 4", true)]
    [InlineData("Motion,Ayes,Noes / Sell,Al & Cy,Bo / Let,,", "1 row without a ballot, in line 3", true)]
    [InlineData("Date,Rate,Al,Bo / 2023-05-01,n/a,1,1 / 2023-06-01,1.5,1.5,1", "in line 2", true)]
    [InlineData("Name,v1,v2,v3 / Al,y,,n / Bo,n,,n", "not used: v2", true)]
    [InlineData("Motion,Court,Topic,Al,Bo,Cy / Sell,y,Land,y,n,y", "note=Court", true)]
    [InlineData("Motion,Board decision,Al,Bo,Cy / Sell,y,y,n,y", "note=Board decision", true)]
    [InlineData("Motion,Court,Al,Bo,Cy / Sell,against,y,n,y", "by simple majority", false, "--column", "result=Court")]
    [InlineData("Motion,Al,Bo,Cy / Sell,y,n,y", "3 at the fewest", true, "--majority", "60% of all")]
    [InlineData(Renamed, "1 for Al and 1 for Bert", true)]
    [InlineData(Renamed, "count as absent (2 in", true, "--column", "member_id=uid")]
    [InlineData("Motion,Al,Bo,Cy / Sell,y,n,y / Let, or lend,y,y,n / Buy,n,n,y", "shifted to the right, in line 3", true)]
    public async Task What_is_assumed_is_said(string rows, string words, bool isSaid, params string[] options)
    {
        var json = await Count(Table("a.csv", rows), options);

        Assert.Equal(
            isSaid,
            Notices(json).Append((string)json["answer"]!.AsArray()[^1]!).Any(n => n.Contains(words, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_column_in_other_words_than_the_members_is_named_and_can_be_left_out()
    {
        var file = Table("a.csv", "Motion,Amended,Ann,Bob,Cy / Sell,Yes,Yea,Nay,Yea / Let,No,Yea,Yea,Yea");

        Assert.Contains(Notices(await Count(file)), notice => notice.EndsWith("--column \"note=Amended\".", StringComparison.Ordinal));
        Assert.Equal(["Let 3 0", "Sell 2 1"], Scores(await Count(file, "--column", "note=Amended")));
    }

    [Fact]
    public async Task The_files_of_Voteview_are_known()
    {
        var codes = "1.0 1.0 1.0 6.0 6.0 2.0 9.0 1.0 1.0 1.0".Split(' ');
        var votes = Table(
            "S1_votes.csv",
            $"congress,chamber,rollnumber,icpsr,cast_code,prob / 1,Senate,7,99912.0,6.0,9{string.Concat(codes.Select((code, i) => $" / 1,Senate,7,{i}.0,{code},9"))}"
        );
        Assert.Contains("S116_rollcalls.csv", (await Run("recount", votes, "--json")).Error, StringComparison.Ordinal);
        Table(
            "S1_rollcalls.csv",
            "congress,chamber,rollnumber,date,vote_result,vote_question / 1,Senate,7,2019-01-17,Cloture Motion Rejected,On Cloture"
        );
        Table(
            "S1_members.csv",
            $"congress,chamber,icpsr,party_code,bioname / 1,President,99912,200,\"DOE, Jo\"{string.Concat(codes.Select((_, i) => $" / 1,Senate,{i},100,\"ROE, {(char)('A' + i)}\""))}"
        );
        var json = await Count(votes, "--majority", "cloture=2/3 of all");

        Assert.Equal(["Roll 7 6 2"], Scores(json));
        Assert.Equal("1 0", Fields(json["totals"], "failed rule_disagrees"));
        Assert.Equal("Democrat", (string)json["groups"]![0]!["group"]!);
    }

    [Fact]
    public async Task The_Supreme_Court_Database_is_known()
    {
        var json = await Count(
            Table(
                "scdb.csv",
                "caseId,dateDecision,partyWinning,justiceName,vote,majority / A,5/25/2023,0,Ann,1,2 / A,5/25/2023,0,Bob,3,2 / A,5/25/2023,0,Cy,2,1 / A,5/25/2023,0,Dee,, / "
                    + "B,6/1/2023,0,Ann,8, / B,6/1/2023,0,Bob,8,"
            )
        );

        Assert.Equal(["A 1 2"], Scores(json));
        Assert.Contains("Left out: 1 case without a clear winner, or evenly divided.", Notices(json));
    }

    [Fact]
    public async Task A_workbook_is_read_from_its_first_sheet_with_ballots() =>
        Assert.Equal(
            ["Sell the hall 3 2", "Audit the mayor 2 3", "Raise the dues 4 1"],
            Scores(await Count($"{Here}/council.xlsx", "--side", "1=for", "--side", "0=against"))
        );

    [Fact]
    public async Task Rates_count_as_for_where_they_equal_the_decision()
    {
        var said = await Run("recount", $"{Here}/rates.xlsx", "--json");

        Assert.Equal(["Policy rate 5% 2 1", "Policy rate 5.25% 3 2", "Policy rate 5.25% 4 1"], Scores(said.Json));
        Assert.Equal("2023-06-01", (string)said.Json["since"]!);
        Assert.Contains("Not read: sheet \"Bonds\"", said.Error, StringComparison.Ordinal);
        Assert.Contains(Notices(said.Json), notice => notice.Contains("more ballots in \"Bonds\"", StringComparison.Ordinal));
        Assert.Equal(["Decision 10 2 0"], Scores(await Count($"{Here}/rates.xlsx", "--sheet", "bonds")));
    }

    [Theory]
    [InlineData(
        "a.csv",
        "Motion,Date,Ann,Bob,Cy / Sell,2023-06-01,Y,A,Y / Buy,2023-06-02,N,Y,N / Let,2023-06-03,N,Y,N",
        "--side \"A=unknown\""
    )]
    [InlineData("a.csv", "Motion,Date,Member,Vote / Sell,2023-06-01,Ann,+ / Sell,2023-06-01,Bob,-", "\"+\" and \"-\"")]
    [InlineData(
        "a.csv",
        "Motion,Date,Ann,Bob,Cy / Sell,2023-06-01,Y,presides,Y / Buy,2023-06-02,N,presides,N / Let,2023-06-03,N,Y,Y",
        "presides"
    )]
    [InlineData("a.csv", ",Hall,Dues / Ann,yes,no / Bob,no,no", "--column \"name=column A\"")]
    [InlineData("a.csv", "Motion,Date,Who,Vote / Sell,2023-06-01,Ann,yes / Sell,2023-06-01,Bob,no", "--column \"name=Who\"")]
    [InlineData(
        "a.csv",
        "Motion,Date,Member,Vote / Sell,2023-06-01,Ann,yes / Sell,2023-06-01,Ann,no",
        "Ann has two sides in one vote, in lines 2 and 3"
    )]
    [InlineData("a.csv", "Date,Member,Vote,Motion / 2023-06-01,Ann,yes,Sell / 2023-06-01,Bob,no,Sell, or let", "more cells than")]
    [InlineData("a.csv", "Sell,2023-06-01,yea,nay,yea / Let,2023-07-01,nay,nay,yea / Buy,2023-08-01,yea,yea,nay", "no row of headings")]
    [InlineData("a.csv", "Name,Vote / Ann,Yes / Bob,No / Cy,Paired", "Paired=unknown")]
    [InlineData("a.csv", "Motion,Date,Roe,Roe,Cy / Sell,2023-06-01,y,n,y", "If they are two people")]
    [InlineData("a.csv", "town,people / Ely,20000 / Wells,12000", "finds no ballots")]
    [InlineData("a.xlsx", "PK\u0003\u0004 cut off", "cannot open this as a workbook")]
    [InlineData("a.csv", "Motion,Ann,Bob / Sell,y,n / Motion,Ann,Dee / Let,y,n", "Line 3 has other headings")]
    [InlineData("a.csv", "Motion,Ann,Bob / Sell,y,n / Motion,Cy,Dee / Let,y,n", "Line 3 has other headings")]
    [InlineData("a.csv", "Name,Vote / Ann,Yes / Bob,No / Cy,Yes (absent)", "Yes (absent)=unknown")]
    public async Task What_is_unsure_is_asked(string file, string rows, string question)
    {
        var said = await Run("recount", Table(file, rows), "--json");

        Assert.Equal((ExitCode.BadInput, ""), (said.Code, said.Out));
        Assert.Contains(
            question,
            string.Join(' ', said.Error.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_title_of_the_members_is_no_name_of_a_vote()
    {
        var file = Table(
            "a.csv",
            "name,title,option,event / Ann,Dr,yes,e1 / Bob,Mr,no,e1 / Cy,Mr,yes,e1 / Ann,Dr,no,e2 / Bob,Mr,no,e2 / Cy,Mr,yes,e2"
        );

        Assert.Equal(["2 1", "1 2"], (await Count(file))["votes"]!.AsArray().Select(vote => Fields(vote!["old"], "for against")));
    }

    [Fact]
    public async Task Votes_are_not_cut_into_pieces_by_the_numbers_of_the_rows()
    {
        var rows = Enumerable
            .Range(0, 24)
            .SelectMany(
                n => new[] { $"Member {(char)('A' + n)}", "Everybody" },
                (n, name) => $"{name},Sell,{(n % 3 == 0 ? "no" : "yes")},r{n}"
            );

        var said = await Run("recount", Table("a.csv", string.Join(" / ", rows.Prepend("name,motion,vote,key"))));

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains("pieces", said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Motion,Read,Heard,Ann,Bob,Cy / Sell,2023-06-01,2023-05-01,y,n,y", "--column", "date=Read")]
    [InlineData("Motion,Date,Passed,Action,Ann,Bob,Cy / Sell,2023-06-01,1,Rejected,y,n,y", "--column", "result=Passed")]
    [InlineData("Ann Roe,Sim,Red / Bob Roe,Não,Red / Cy Roe,Sim,Blue", "--column", "name=column A")]
    [InlineData("Votes of June / Ann Roe,Sim / Bob Roe,Não / Cy Roe,Sim / Dee Roe,Ausente", "--column", "name=column A")]
    [InlineData("Name,Vote / Ann,yes / Bob,no / Cy,yes / Dee,--/--", "--side", "--/--=unknown")]
    [InlineData("Motion,Date,Ann,Bob,Cy / Sell,2023-06-31,y,n,y", "--column", "date=")]
    [InlineData("Ann,Bob,Cy / y,n,y / y,y,y", "--column", "vote=")]
    public async Task The_option_that_an_error_offers_settles_it(string rows, string option, string value)
    {
        var file = Table("a.csv", rows);

        Assert.Matches($"(?m)^ +{option} \"?{value}\"?$", (await Run("recount", file, "--json")).Error);
        Assert.Equal("2 1", Fields((await Count(file, option, value))["votes"]![0]!["old"], "for against"));
    }

    [Fact]
    public async Task A_grid_of_true_and_false_is_asked_about_and_read()
    {
        var file = Table(
            "a.csv",
            "link,Agenda Item,timestamp,Ann (Ward 1),Bob (Ward 2),Cy (Ward 3) / p1,Sell,3178,TRUE,FALSE,TRUE / p2,Let,5703,TRUE,TRUE,TRUE"
        );

        Assert.Contains("--side \"TRUE=unknown\"", (await Run("recount", file, "--json")).Error, StringComparison.Ordinal);
        Assert.Equal(["Let 3 0", "Sell 2 1"], Scores(await Count(file, "--side", "TRUE=for,FALSE=against")));
    }

    [Fact]
    public async Task The_date_is_that_of_the_vote_and_the_kind_of_motion_comes_first()
    {
        var file = Table("a.csv", "Item,Subject,action,hearingDate,actionDate,Ann,Bob / 7,Hall,Amendment,2023-01-05,2023-06-01,y,n");

        Assert.Equal(["2023-06-01 Amendment, Hall"], OfVotes(await Count(file), "date description"));
    }

    [Theory]
    [InlineData("Verkauf", "Verkauf", "Verkauf 2 1")]
    [InlineData("Dr.", "", "a 2 1")]
    [InlineData("", "von", "a 2 1")]
    [InlineData("von", "de", "a 2 1")]
    public async Task A_title_is_the_votes_unless_it_is_a_members(string first, string others, string score)
    {
        var file = Table("a.csv", $"Name;Partei;Titel;Stimme / Ann;Rot;{first};Ja / Bob;Blau;{others};Nein / Cy;Rot;{first};Ja");

        Assert.Equal([score], Scores(await Count(file, "--by", "Rot")));
    }

    [Fact]
    public async Task New_members_are_named_and_a_late_first_ballot_gives_no_verdict()
    {
        var file = Table("a.csv", "Motion,Date,Ann,Bob,=Cy / Sell,2023-06-01,y,n, / Let,2023-07-01,y,n,y");
        var json = await Count(file, "--write-members", Path("people.csv"));

        Assert.StartsWith("Apparat needs to know whom", (string)json["answer"]![0]!, StringComparison.Ordinal);
        Assert.StartsWith(
            "The only one is =Cy.",
            (string)(await Count(file, "--members", Path("people.csv")))["answer"]![1]!,
            StringComparison.Ordinal
        );
        Assert.Contains("give them a group", (await Run("recount", file, "--by", "Ann,Bob", "--json")).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Votes_without_dates_can_be_counted_by_group()
    {
        var json = await Count(
            Table("grid.csv", "name,party,Sell,Audit / Ann,Blue,y,y / Bob,Blue,n,y / Cy,Blue,n,n / Dee,Red,y,n / Eve,Red,y,n"),
            "--by",
            "Red"
        );

        Assert.Equal(["Audit  true", "Sell  true"], OfVotes(json, "vote date decided"));
    }

    [Fact]
    public async Task The_list_of_members_that_is_written_needs_only_the_appointers()
    {
        var votes = Table(
            "grid.csv",
            "vote,date,Ann,Bob,Cy,Dee / Dues,2021-05-01,y,n,y, / Hall,2022-05-01,y,n,,y / Roof,2023-05-01,y,,,absent"
        );
        var before = await Count(votes, "--write-members", Path("people.csv"), "--write-matrix", Path("matrix.csv"));
        var members = await File.ReadAllTextAsync(Path("people.csv"));

        Assert.Equal(
            "name,from,to,appointed_by,group\nAnn,2021-05-01,,,\nBob,2021-05-01,2022-05-01,,\nCy,2021-05-01,2021-05-01,,\nDee,2022-05-01,,,\n",
            members
        );
        Assert.Equal(
            "name,2021-05-01 Dues,2022-05-01 Hall,2023-05-01 Roof\nAnn,1,1,1\nBob,0,0,9\nCy,1,9,9\nDee,9,1,NA\n",
            await File.ReadAllTextAsync(Path("matrix.csv"))
        );
        Write("people.csv", members.Replace("Dee,2022-05-01,,", "Dee,2022-05-01,,Ann", StringComparison.Ordinal));
        Assert.Equal(
            before["totals"]!.ToString(),
            (await Count(votes, "--members", Path("people.csv"), "--by", "Ann"))["totals"]!.ToString()
        );
    }

    [Fact]
    public async Task A_member_who_changes_party_counts_for_each_in_its_time()
    {
        var rows = List("vote,date,member,party,side", (vote, name, yes) =>
            $"{vote.Title},{vote.Day},{name},{(name == "Eve" || (name, vote.Title) is ("Dee", "Audit") ? "Red" : "Blue")},{(yes ? "y" : "n")}"
        );

        Assert.Equal(
            ["1 0", "0 2"],
            (await Count(Table("list.csv", rows), "--by", "Red"))["votes"]!.AsArray().Select(v => Fields(v!["new"], "for against"))
        );
    }

    [Fact]
    public async Task Without_dates_a_ballot_counts_for_the_party_beside_it()
    {
        var file = Table("a.csv", "Motion,Name,Party,Vote / Buy,Al,Red,y / Buy,Bo,Blue,n / Let,Al,Blue,y / Let,Bo,Blue,n");

        foreach (var option in new[] { "--write-members", "--members" })
            Assert.Equal(
                ["1", "0"],
                (await Count(file, "--by", "Red", option, Path("people.csv")))["votes"]!.AsArray().Select(v => Fields(v!["new"], "for"))
            );
    }

    [Fact]
    public async Task A_table_of_the_votes_with_a_yes_or_no_has_no_ballots()
    {
        Table("cast.csv", $"roll,name,vote{string.Concat("ABCDEFGHIJKL".Select(name => $" / 1,{name},yes"))}");
        Table("motions.csv", "roll,urgent / 1,no");

        Assert.Equal(["1 12 0"], Scores(await Count(Path(""))));
    }

    [Fact]
    public async Task Those_who_all_lost_a_vote_were_outvoted() =>
        Assert.Contains(
            "were outvoted",
            (
                await Run(
                    "recount",
                    Table("a.csv", "Name,Party,Vote / Al,Red,y / Bo,Red,y / Cy,Blue,n"),
                    "--by",
                    "Blue",
                    "--html",
                    Path("a.html")
                )
            ).Out,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Sheets_with_the_same_headings_are_read_together()
    {
        Assert.Equal(["Let 0 3", "Sell 2 1"], Scores(await Count($"{Here}/sheets.xlsx")));
        Assert.Single(Scores(await Count($"{Here}/sheets.xlsx", "--sheet", "Sell")));
    }

    [Fact]
    public async Task Without_dates_a_title_that_comes_again_on_another_sheet_is_another_vote() =>
        Assert.Equal(["1 2 1", "1 (2) 2 1"], Scores(await Count($"{Here}/months.xlsx")));

    [Theory]
    [InlineData("tally_ayes,tally_noes")]
    [InlineData("Yes total,No total")]
    public async Task Ballots_that_contradict_the_published_totals_are_told(string totals) =>
        Assert.Contains(Notices(await Count(Table("a.csv", $"Motion,{totals},Al,Bo,Cy / Sell,3,0,y,y,n / Let,1,2,y,n,n"))), notice =>
            notice.StartsWith("In 1 vote the names do not add up", StringComparison.Ordinal)
        );

    private static string List(string headings, Func<(string Title, string Day), string, bool, string> row) =>
        string.Join(
            " / ",
            (
                from vote in new[] { ("Sell", "2023-06-01"), ("Audit", "2023-07-21") }.Index()
                from member in Sides.Split(" / ").Select(line => line.Split(','))
                select row(vote.Item, member[0], member[vote.Index + 1] == "for")
            ).Prepend(headings)
        );

    private static IEnumerable<string> Notices(JsonNode json) => json["notices"]!.AsArray().Select(n => (string)n!);

    private static string[] Scores(JsonNode json) =>
        [.. json["votes"]!.AsArray().Select(v => $"{v!["vote"]} {v["all"]!["for"]![0]} {v["all"]!["against"]![0]}")];
}
