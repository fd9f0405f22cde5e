namespace Apparat.Tests.Recounting;

/// <summary><c>apparat recount</c> on a folder of tables.</summary>
public sealed class RecountCommandFacts : AtTheConsole
{
    private const string Members = """
        name,from,to,appointed_by
        Ann Lee,2010-01-15,,Founder
        Bob,2010-01-15,,Founder
        Cy,2010-01-15,2020-06-20,Founder
        Zoë,2021-01-15,,Chair
        Eve,2021-01-15,,Chair
        """;

    private const string Ballots = """
        vote,date,name,side
        Dues,2020-06-20,Ann Lee,for
        Dues,2020-06-20,Bob,for
        Dues,2020-06-20,Cy,against
        Tie,2021-03-15,Ann Lee,for
        Tie,2021-03-15,Bob,against
        Tie,2021-03-15,Zoë,for
        Tie,2021-03-15,Eve,absent
        Reversal,2021-04-15,Ann Lee,abstain
        Reversal,2021-04-15,Bob,against
        Reversal,2021-04-15,Zoë,for
        Reversal,2021-04-15,Eve,for
        Blocked,2021-05-15,Ann Lee,for
        Blocked,2021-05-15,Bob,for
        Blocked,2021-05-15,Zoë,against
        Blocked,2021-05-15,Eve,against
        Narrow,2021-06-15,Ann Lee,for
        Narrow,2021-06-15,Bob,absent
        Narrow,2021-06-15,Zoë,abstain
        Narrow,2021-06-15,Eve,absent
        """;

    [Theory]
    [InlineData("--since", "1 June 2020")]
    [InlineData("--by", "chair")]
    [InlineData("--majority", "half")]
    public async Task A_tie_is_kept_apart_from_a_reversal(string option, string value)
    {
        var json = (await Count(Members, Ballots, option, value)).Json;

        Assert.Equal(
            [
                "carried: no new members",
                "tied: new members made the majority",
                "lost: new members made the majority",
                "carried: new members blocked it",
                "carried: depends on those who had left",
            ],
            json["votes"]!.AsArray().Select(v => $"{v!["without_new"]!["result"]}: {v["verdict"]}")
        );
        Assert.Equal(
            ["Chair 2 2 1", "Founder 4 0 0"],
            json["appointers"]!.AsArray().Select(a => $"{a!["appointed_by"]} {a["votes"]} {a["made_the_majority"]} {a["ties"]}")
        );
    }

    [Fact]
    public async Task Spelling_row_order_and_the_way_of_saving_change_nothing()
    {
        var respelt = Ballots
            .Replace("Ann Lee", "\"LEE, Ann\"", StringComparison.Ordinal)
            .Replace("Zoë", " Ｚoe ", StringComparison.Ordinal)
            .Replace(",for", ",Yes", StringComparison.Ordinal)
            .Replace("2021-03-15", "15/03/2021", StringComparison.Ordinal);

        Assert.Equal(
            (await Count(Members, Ballots)).Json.ToString(),
            (await Count(Resaved(Members).Replace(',', ';'), Resaved(respelt))).Json.ToString()
        );

        static string Resaved(string table) =>
            "\uFEFF" + string.Join("\r\n", table.Split('\n').Skip(1).Reverse().Prepend(table.Split('\n')[0].ToUpperInvariant()));
    }

    [Fact]
    public async Task A_member_without_a_row_is_unknown_until_the_user_says_otherwise()
    {
        var hidden = Ballots.Replace("Tie,2021-03-15,Bob,against\n", "", StringComparison.Ordinal);
        var json = (await Count(Members, hidden)).Json;

        Assert.Equal("depends on unknown sides", (string)json["votes"]![1]!["verdict"]!);
        Assert.Equal(1, (int)json["appointers"]![0]!["in_doubt"]!);
        Assert.Contains("--presume absent", (string)json["notices"]![0]!, StringComparison.Ordinal);
        Assert.Equal(
            "carried",
            (string)(await Count(Members, hidden, "--presume", "absent")).Json["votes"]![1]!["without_new"]!["result"]!
        );
    }

    [Theory]
    [InlineData("Late,2022-01-01,Ann Lea,for", "Did you mean Ann Lee?")]
    [InlineData("Late,2020-06-21,Cy,for", "Cy had no seat on 21 June 2020, only from 15 January 2010 to 20 June 2020")]
    [InlineData("Dues,2020-06-20,bob,against", "Bob already has a side in this vote (line 3)")]
    [InlineData("Dues,2021-06-20,Eve,for", "is dated 20 June 2020 elsewhere")]
    [InlineData("Late,2022-01-01,Bob,1", "Write one of: for, against, abstain, absent, unknown")]
    [InlineData("Late,soon,Bob,for", "is not a date")]
    [InlineData(",2022-01-01,Bob,for", "nothing under \"vote\"")]
    public async Task A_wrong_row_is_an_error_with_its_line(string row, string message)
    {
        var said = await Count(Members, $"{Ballots}\n{row}");

        Assert.Equal((ExitCode.BadInput, ""), (said.Code, said.Out));
        Assert.Contains("ballots.csv:21:", said.Error, StringComparison.Ordinal);
        Assert.Contains(message, said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1,1", "The total is 1, but 2 members")]
    [InlineData("2,2", "need more voters")]
    public async Task Totals_that_contradict_the_names_are_refused(string totals, string message)
    {
        Write("votes.csv", $"vote,date,for,against\nDues,2020-06-20,{totals}");

        Assert.Contains(message, (await Count(Members, Ballots)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tables_without_rows_are_refused()
    {
        Assert.Contains("no vote to count", (await Count(Members, "vote,date,name,side")).Error, StringComparison.Ordinal);
        Assert.Contains("has no members", (await Count("name,from,to", Ballots)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_many_votes_the_closest_are_drawn_and_names_stay_text()
    {
        var landslides = string.Concat(
            from i in Enumerable.Range(0, 2000)
            from name in "Ann Lee,Bob,Zoë,Eve".Split(',')
            select $"\nV{i},2021-02-01,{name},for"
        );

        var json = (await Count(Marked(Members), Marked(Ballots + landslides), "--html", Path("page.html"))).Json;

        Assert.Equal((2005, 12), (json["votes"]!.AsArray().Count, json["shown"]!.AsArray().Count));
        Assert.Equal(["Tie", "Reversal", "Blocked", "Narrow"], json["shown"]!.AsArray().Take(4).Select(v => (string)v!["vote"]!));
        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Contains("&lt;u&gt;Eve</text>", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<u>", page, StringComparison.Ordinal);

        static string Marked(string table) => table.Replace("Eve", "<u>Eve", StringComparison.Ordinal);
    }

    private Task<Said> Count(string members, string ballots, params string[] options)
    {
        Write("members.csv", members);
        Write("ballots.csv", ballots);
        return Run(["recount", Path(""), "--json", .. options]);
    }
}
