using System.Text.Json.Nodes;

namespace Apparat.Tests.Recounting;

/// <summary>Rules, weights and names that once gave a wrong verdict without a warning.</summary>
public sealed class VerdictFacts : OnFilesOfVotes
{
    private const string Grid = "vote,date,Ann,Bob,Cy,Dee,Eve";
    private const string Made = "new members made the majority";
    private const string NotNeeded = "new members were not needed";

    [Fact]
    public async Task A_result_that_the_rule_does_not_give_gets_no_verdict_until_the_rule_is_known()
    {
        Table("votes.csv", "vote,date,result / Override the veto,2023-06-01,rejected");
        var json = await Votes("Override the veto,2023-06-01,y,n,n,y,y");

        Assert.Equal(["rule and record disagree lost false"], OfVotes(json, "verdict recorded_result decided"));
        Assert.Equal("0 0", Fields(json["appointers"]![0], "made_the_majority decided"));
        Assert.Contains("--majority", json["answer"]!.ToString(), StringComparison.Ordinal);
        Assert.Equal([NotNeeded], OfVotes(await Count(Path(""), "--by", "Mayor", "--majority", "veto=two thirds"), "verdict"));
    }

    [Theory]
    [InlineData("Cloture Motion Agreed to", true)]
    [InlineData("Veto Sustained", false)]
    [InlineData("Veto Overridden", true)]
    [InlineData("Decision of Chair Not Sustained", false)]
    [InlineData("Failed to pass", false)]
    [InlineData("Carried, 5 yes, 2 no", true)]
    [InlineData("Referred", null)]
    public void A_result_is_read_from_its_words(string text, bool? isCarried) => Assert.Equal(isCarried, VoteWords.IsCarried(text));

    [Theory]
    [InlineData("10", 12)]
    [InlineData("2.5", 45)]
    public async Task Weights_count(string weight, int votesFor)
    {
        var members = Five.Replace("appointed_by", "appointed_by,weight", StringComparison.Ordinal)
            .Replace("Ann,2018-01-01,,", $"Ann,2018-01-01,,,{weight}", StringComparison.Ordinal);
        var json = await Votes("Buy the field,2023-06-01,y,n,n,y,y", members);

        Assert.Equal([NotNeeded], OfVotes(json, "verdict"));
        Assert.Equal(votesFor, (int)json["votes"]![0]!["all"]!["for"]![0]!);
    }

    [Theory]
    [InlineData("y,y,n,n,absent", "Ann", NotNeeded)]
    [InlineData("y,n,n,y,absent", "Dee", Made)]
    [InlineData("y,n,absent,y,y", "Ann", NotNeeded)]
    [InlineData("y,n,absent,y,y", "Dee", Made)]
    [InlineData("y,n,n,y,absent", "outsider", Made)]
    public async Task A_casting_vote_wins_a_tie_and_leaves_with_its_member(string sides, string chair, string verdict)
    {
        Table("votes.csv", "vote,date,result / Budget,2023-06-01,carried");

        Assert.Equal([verdict], OfVotes(await Votes($"Budget,2023-06-01,{sides}", Five, "--casting-vote", chair), "verdict"));
    }

    [Theory]
    [InlineData("half", NotNeeded)]
    [InlineData("half and a third of the upper house", Made)]
    [InlineData("half, and a majority of those voting in the upper house", "new members were not needed lost")]
    public async Task A_second_condition_must_hold_too(string rule, string verdict)
    {
        const string members = "name,appointed_by,group / Cy,,Upper House / Dee,Mayor,Upper House / Eve,Mayor,Lower House";
        var json = await Votes("Budget,2023-06-01,y,y,n,y,y", members, "--majority", rule);

        Assert.Equal(verdict, $"{json["votes"]![0]!["verdict"]}{(json["totals"]!["failed"]!.GetValue<int>() > 0 ? " lost" : "")}");
    }

    [Fact]
    public async Task Blocking_is_deciding()
    {
        var json = await Votes("Audit,2023-06-01,y,y,n,n,n / Accounts,2023-07-01,y,y,n,n,n");

        Assert.StartsWith("Yes: members appointed by Mayor decided 2 of 2 votes", (string)json["answer"]![0]!, StringComparison.Ordinal);
        Assert.Equal("2 2 0", Fields(json["appointers"]![0], "decided blocked made_the_majority"));
    }

    [Fact]
    public async Task Swapping_for_and_against_changes_no_total()
    {
        var all = Enumerable
            .Range(0, 32)
            .Select(n => Enumerable.Range(0, 5).Select(bit => (n >> bit) % 2 == 1).ToList())
            .Where(sides => sides[0])
            .ToList();

        Assert.Equal(await Totals(swapped: false), await Totals(swapped: true));

        async Task<string> Totals(bool swapped)
        {
            var json = await Votes(
                string.Join(
                    " / ",
                    all.Select((sides, i) => $"V{i},2023-06-01,{string.Join(',', sides.Select(yes => yes != swapped ? "y" : "n"))}")
                )
            );
            Assert.Equal(3, (int)json["totals"]!["decided"]!);
            return $"{Fields(json["totals"], "sat contested decided")} {Fields(json["appointers"]![0], "sat contested decided")} {json["answer"]![0]}";
        }
    }

    [Fact]
    public async Task With_no_old_member_there_is_nobody_to_compare_with_and_no_tie()
    {
        var json = await Votes("Minutes,2023-06-01,,,,y,y", Five.Replace("2018-01-01,", "2018-01-01,2022-12-31", StringComparison.Ordinal));

        Assert.StartsWith("There is nobody to compare with.", (string)json["answer"]![0]!, StringComparison.Ordinal);
        Assert.Equal(["false true nobody to compare with"], OfVotes(json, "decided nobody_to_compare verdict"));
        Assert.Equal("0 0 0 1", Fields(json["appointers"]![0], "made_the_majority ties decided nobody_to_compare"));
    }

    [Fact]
    public async Task Only_the_votes_in_which_they_sat_are_counted() =>
        Assert.Equal(
            "Yes: members appointed by Mayor decided 1 of 1 vote in which they sat. It was contested.",
            (string)
                (await Votes("Budget,2021-05-01,y,y,y,, / Budget,2022-05-01,y,y,y,, / Sell the hall,2023-06-01,y,n,n,y,y"))["answer"]![0]!
        );

    [Fact]
    public async Task Mr_and_Mrs_Smith_are_two_people_and_a_doctor_who_became_a_professor_is_one()
    {
        Table(
            "members.csv",
            "name,from,to / Mr Smith,2018-05-01,2022-12-31 / Mrs Smith,2023-01-01, / Dr Bob Ray,2018-05-01, / Cy,2018-05-01,"
        );
        Table(
            "ballots.csv",
            "vote,date,name,side / Sell,2023-06-12,Mrs Smith,for / Sell,2023-06-12,Prof Bob Ray,for / Sell,2023-06-12,Cy,against"
        );

        Assert.Equal([Made], OfVotes(await Count(Path(""), "--since", "2022"), "verdict"));
    }

    [Fact]
    public async Task A_curly_apostrophe_makes_no_second_vote()
    {
        Table("votes.csv", "vote,date,majority / Sell the members’ hall,2023-06-12,two thirds");

        Assert.Equal(
            [$"two thirds of the votes cast {NotNeeded}"],
            OfVotes(await Votes("Sell the members' hall,2023-06-12,y,n,n,y,y"), "majority verdict")
        );
    }

    [Fact]
    public async Task One_name_on_one_day_in_two_bodies_is_two_votes()
    {
        Table("members.csv", "name,from,to,body / Ann,2018,,Board / Ann,2018,,Council / Bob,2018,,Council");
        Table(
            "ballots.csv",
            "vote,date,body,name,side / Budget,2023-06-12,Board,Ann,for / Budget,2023-06-12,Council,Ann,for / Budget,2023-06-12,Council,Bob,against"
        );

        Assert.Equal(["Board false", "Council true"], OfVotes(await Count(Path("")), "body contested"));
    }

    [Fact]
    public async Task A_year_or_a_month_is_all_its_days()
    {
        const string members =
            "name,from,to,appointed_by / Ann,2018,2020,Founder / Ann,2020,, / Bob,2018,2023, / Cy,2018,, / Dee,2023-06-20,,Mayor / Eve,2023-06,,Mayor";

        Assert.Equal([Made, Made], OfVotes(await Votes("June,2023-06,y,n,n,y,y / December,2023-12-31,y,n,n,y,y", members), "verdict"));
    }

    [Fact]
    public async Task Several_appointers_and_groups_can_be_asked_about()
    {
        const string members = "name,appointed_by,group / Cy,,Green / Dee,Mayor, / Eve,Deputy,";
        var json = await Votes("Sell,2023-06-01,n,n,y,y,y", members, "--by", "deputy, green");

        Assert.Equal("Mayor; Deputy; Green", (string)json["by"]!);
        Assert.Equal("3 0", Fields(json["votes"]![0]!["new"], "for against"));
    }

    [Theory]
    [InlineData("--majority", "cloture=3/5", "No vote has \"cloture\"")]
    [InlineData("--majority", "half and half of the lords", "No member is in the group \"lords\"")]
    [InlineData("--casting-vote", "Anne", "Did you mean Ann")]
    [InlineData("--column", "who=Ann", "The roles are")]
    [InlineData("--side", "1=perhaps", "After the = comes")]
    public async Task A_choice_that_does_not_fit_is_refused(string option, string value, string message)
    {
        var said = await Run("recount", Table("grid.csv", $"{Grid} / Sell,2023-06-01,y,n,n,y,y"), option, value, "--json");

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains(message, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_shorthand_is_printed_only_on_request()
    {
        await Votes("Sell,2023-06-01,y,n,n,y,y");
        string[] command = ["recount", Path(""), "--html", Path("page.html"), "--force"];

        Assert.DoesNotContain("1:2", (await Run(command)).Out, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "1:2",
            (await File.ReadAllTextAsync(Path("page.html"))).Split("<article")[1].Split("id=\"part-method\" class=\"method\">")[0],
            StringComparison.Ordinal
        );
        Assert.Contains("1:2", (await Run([.. command, "--full"])).Out, StringComparison.Ordinal);
    }

    private Task<JsonNode> Votes(string rows, string members = Five, params string[] options)
    {
        Table("members.csv", members);
        Table("ballots.csv", $"{Grid} / {rows}");
        return Count(Path(""), ["--by", "Mayor", .. options]);
    }
}
