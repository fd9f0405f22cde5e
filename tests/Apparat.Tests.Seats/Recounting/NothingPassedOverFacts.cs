namespace Apparat.Tests.Recounting;

/// <summary>Every sheet, result, rule and weight of a file of votes is used, left out with a reason, or asked about.</summary>
public sealed class NothingPassedOverFacts : OnFilesOfVotes
{
    private const string Appointees = "name,appointed_by,group / Dee,Mayor,upper house / Eve,Mayor,upper house";
    private const string FirstYear = "Motion,Date,Ann,Bob,Cy,Dee,Eve / Sell,2023-06-12,y,n,n,y,y / Buy,2023-09-11,y,y,y,n,y";
    private const string SecondYear = "Date,Item,Eve,Dee,Flo,Bob,Ann / 2024-02-12,Close,y,y,n,n,y";

    [Fact]
    public async Task Ones_and_zeros_are_sides_where_the_absent_have_a_mark_of_their_own()
    {
        const string grid = "Name,v1,v2 / Ann,0,1 / Dee,1,0 / Eve,1,";
        var json = await Count(Votes($"{grid}NA"), "--by", "Mayor");

        Assert.Equal(["new members made the majority", "new members blocked it"], OfVotes(json, "verdict"));
        Assert.Contains("takes 1 as for", json["notices"]!.ToString());
        Assert.Contains("0=unknown", await Question(Votes($"{grid}0")));
    }

    [Fact]
    public async Task A_second_condition_leaves_with_its_group()
    {
        var votes = Votes("Motion,Result,Ann,Bob,Cy,Dee,Eve / Limit,Lost,y,y,y,n,n / Rename,Carried,y,y,n,y,y");
        var json = await Count(votes, "--by", "Mayor", "--majority", "half and a third of the upper house");

        Assert.Equal(["new members blocked it", "new members were not needed"], OfVotes(json, "verdict"));
        Assert.Equal("1 1", Fields(json["appointers"]![0], "decided blocked"));
    }

    [Theory]
    [InlineData("rule and record disagree")]
    [InlineData("new members were not needed", "--side", "vetoed=none")]
    [InlineData("new members blocked it", "--side", "vetoed=against", "--majority", "half and 1/1 of the upper house")]
    public async Task A_result_that_is_not_understood_gets_no_verdict(string verdict, params string[] options) =>
        Assert.Equal(
            [verdict],
            OfVotes(
                await Count(Votes("Motion,Outcome,Ann,Bob,Cy,Dee,Eve / Admit,vetoed,y,y,y,y,n"), ["--by", "Mayor", .. options]),
                "verdict"
            )
        );

    [Theory]
    [InlineData("votingrule", "unanimity")]
    [InlineData("Needs", "two thirds", "--column", "majority=Needs")]
    [InlineData("Rule", "QMV", "--majority", "QMV=two thirds")]
    public async Task A_column_with_the_rule_is_used_or_asked_about(string heading, string rule, params string[] answer)
    {
        var votes = Votes($"Motion,{heading},Ann,Bob,Cy,Dee,Eve / Toll,{rule},y,y,y,n,n");

        if (answer is [var option, var value])
            Assert.Contains($"{option} \"{value}\"", await Question(votes));
        Assert.Equal(["new members blocked it"], OfVotes(await Count(votes, ["--by", "Mayor", .. answer]), "verdict"));
    }

    [Fact]
    public async Task Grids_of_several_periods_are_joined_by_name_and_a_repeated_vote_counts_once()
    {
        Votes(FirstYear);
        Table("b.csv", SecondYear);
        var files = await Count(Path(""), "--by", "Mayor");
        var sheets = await Count(Votes($"[2023] {FirstYear} [2024] {SecondYear} [Key votes] {SecondYear}"), "--by", "Mayor");

        Assert.Equal(["Sell true", "Buy false", "Close true"], OfVotes(files, "vote decided"));
        Assert.Equal(files["votes"]!.ToString(), sheets["votes"]!.ToString());
    }

    [Fact]
    public async Task Joined_grids_can_be_told_apart_as_bodies()
    {
        var apart = await Count(Votes($"[Council] {FirstYear} [Planning] {SecondYear}"), "--by", "Mayor", "--column", "body=file");

        Assert.Equal(["Council", "Council", "Planning"], OfVotes(apart, "body"));
    }

    [Fact]
    public async Task A_rule_that_a_table_gives_is_corrected_there()
    {
        Table("votes.csv", "vote,date,majority,result / Charter,2024-01-08,half,lost");
        Table("ballots.csv", "vote,name,side / Charter,Ann,for / Charter,Bob,for / Charter,Dee,against");

        var answer = (await Count(Path(""), "--majority", "three quarters"))["answer"]!.ToString();

        Assert.Contains("stands in votes.csv, line 2", answer);
        Assert.DoesNotContain("--majority", answer);
    }

    [Fact]
    public async Task The_votes_of_a_member_are_weights_but_beside_a_published_file_that_is_asked()
    {
        Table("members.csv", "name,appointed_by,votes / North,,20 / South,,15 / West,Mayor,60");
        var own = Table("ballots.csv", "vote,name,side / Sell,North,against / Sell,South,against / Sell,West,for");
        var published = Table("a.csv", "Motion,North,South,West / Sell,n,n,y");

        Assert.Equal(["true"], OfVotes(await Count(own, "--by", "Mayor"), "decided"));
        Assert.Contains("--column \"weight=votes\"", await Question(published));
        Assert.Equal(["true"], OfVotes(await Count(published, "--by", "Mayor", "--column", "weight=votes"), "decided"));
        Assert.Equal(["false"], OfVotes(await Count(published, "--by", "Mayor", "--column", "weight="), "decided"));
    }

    [Theory]
    [InlineData("Date,Decision,Dissenters / 2023-06-01,Raise,\"Ann, Bob\" / 2023-07-01,Hold,Dee", "It lacks the other ballots")]
    [InlineData("Date,Chair,For,Against,Dissenters / 2023-06-01,Cy,9,2,\"Ann, Bob\" / 2023-07-01,Cy,8,1,Dee", "It lacks the other ballots")]
    [InlineData("Name,Seats,v1,v2 / Ann,12,y,n / Dee,30,n,y", "weight=Seats")]
    [InlineData($"[A] {FirstYear} / Let,2023-10-01,#REF!,y,n,n,y", "the side of Ann has the error #REF!")]
    [InlineData($"[A] {FirstYear} / Let,2023-10-01,y,y,n,n,=C2", "the side of Eve has a formula without")]
    [InlineData("[A] Motion,Ann,Dee,Eve,Bob / Let,y,n,y,#REF!", "#REF! under \"Bob\"")]
    public async Task What_could_turn_a_verdict_is_asked(string rows, string question) =>
        Assert.Contains(question, await Question(Votes(rows)));

    [Fact]
    public async Task What_was_left_out_stands_with_the_verdict_and_advice_stays_off_the_print()
    {
        var votes = Votes($"[A] {FirstYear} / _Let,2023-10-01,y,y,n,n,y [Youth] Motion,Gus,Hal / Camp,y,n [_Old] {SecondYear}");
        var members = SmallWorkbook.Write(Path("people.xlsx"), "[All] Our council / Member,Appointed by / Dee,Mayor / Eve,Mayor / Total,2");
        await Count(votes, "--by", "Mayor", "--members", members, "--html", Path("a.html"));
        var opening = (await File.ReadAllTextAsync(Path("a.html"), TestContext.Current.CancellationToken))
            .Split("<header>")[1]
            .Split("</header>")[0];

        Assert.All(["Read 3 votes", "Youth", "Old", "although hidden", "Total"], words => Assert.Contains(words, opening));
        Assert.Matches("<span class=\"on-screen\">[^<]*--majority", opening);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_grid_past_the_limit_is_refused()
    {
        var row = $"\nSell{string.Concat(Enumerable.Repeat(",y", 1000))}";
        var grid = $"Motion,M{string.Join(",M", Enumerable.Range(0, 1000))}{string.Concat(Enumerable.Repeat(row, 10_001))}";

        Assert.Contains("more than 10,000,000 ballots", await Question(Write("a.csv", grid)));
    }

    private async Task<string> Question(string votes)
    {
        var said = await Run("recount", votes, "--json");
        Assert.Equal(ExitCode.BadInput, said.Code);
        return string.Join(' ', said.Error.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    private string Votes(string rows)
    {
        Table("members.csv", Appointees);
        return rows.StartsWith('[') ? SmallWorkbook.Write(Path("a.xlsx"), rows) : Table("a.csv", rows);
    }
}
