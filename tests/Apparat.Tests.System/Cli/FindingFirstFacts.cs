using System.CommandLine.Parsing;

namespace Apparat.Tests;

/// <summary>A research command starts with its finding, also where that is a tie or nothing.</summary>
public sealed class FindingFirstFacts : AtTheConsole
{
    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData("words", "You write a scenario in sentences")]
    [InlineData(
        $"amend {Board} --finding CAP001 --cost 3",
        "A single change to the rules can reduce this weak point so that control takes"
    )]
    [InlineData($"run {Board} --runs 2 --no-files --with \"strike B1/slate\"", "In the model with your changes, First trustee is")]
    [InlineData($"substitute {Board} --runs 2 --office Director", "The rules give this office no powers.")]
    [InlineData($"robustness {Board} --runs 1 --channels", "These runs show no clear effect")]
    [InlineData($"robustness {Board} --runs 20 --channels", "The answer holds in ")]
    [InlineData($"sensitivity {Board} --runs 300", "No input clearly matters in these 300 runs.")]
    [InlineData("beliefs history/bolshevik-party", "In the model, Stalin would still have won 3 of these 8 votes without the powers")]
    [InlineData("power \"[5; 4, 3, 2]\"", "All 3 voters have the same voting power.")]
    [InlineData("power \"[5; 5, 3, 1]\"", "All power lies with player 1 (5), who")]
    [InlineData(
        "power \"[9; 5, 4, 1]\"",
        "The most voting power lies with player 1 (5) and player 2 (4): 50% each. The least lies with player 3 (1): 0%."
    )]
    [InlineData("coalitions games/us-electoral-college", "These voters can form too many groups")]
    public Task The_finding_comes_first(string command, string finding) => Opens(command, finding);

    [Theory]
    [InlineData("1,yes\n0,no", "These 2 forecasts were perfect.")]
    [InlineData("0.5,yes\n0.5,no", "These 2 forecasts were no better than always saying 50%. The average")]
    [InlineData("0.1,yes", "This forecast was worse than always saying 50%. The average")]
    [InlineData("0.6,yes\n0.6,yes\n0.6,yes\n0.6,no", "These 4 forecasts were better than always saying 50%. They were worse than")]
    public Task Forecasts_are_compared_with_guessing(string rows, string finding) =>
        Opens("score TABLE", finding, $"forecast,outcome\n{rows}");

    [Theory]
    [InlineData("5,4", "half", "A single voter could have changed the result in 1 of these 2 votes.")]
    [InlineData("7,2", "half", "No single voter could have changed the result in any of these 2 votes. At least 3 would")]
    [InlineData("7,2", "20", "No single voter could have changed the result in any of these 2 votes. The record")]
    public Task Votes_say_how_many_must_change_sides(string count, string needed, string finding) =>
        Opens(
            $"responsible {Board} --votes TABLE --needed {needed}",
            finding,
            $"date,body,question,for,against\n2020-01-01,Board,dues,9,0\n2020-02-01,Board,roof,{count}"
        );

    [Theory]
    [InlineData(1, "No single input clearly matters most.")]
    [InlineData(5, "The input that matters most is b.")]
    public Task An_input_matters_most_only_with_a_clear_lead(int weight, string finding)
    {
        var rows = from a in Enumerable.Range(0, 15) from b in Enumerable.Range(0, 15) select $"{a},{b},{a + (weight * b)}";
        return Opens("sensitivity TABLE", finding, $"a,b,result\n{string.Join('\n', rows)}");
    }

    [Theory]
    [InlineData("theta,y\n1,1\n2,1\n3,1\n9,5", "", "The best estimate of theta is 2,")]
    [InlineData(
        "model,y\nA,1\nA,5\nB,1\nB,1",
        "--model model",
        "Given what was observed, \"B\" is the most likely model, with a chance of 66.7%."
    )]
    [InlineData("model,y\nA,1\nA,5\nB,1\nB,5", "--model model", "Given what was observed, the models \"A\" and \"B\" are equally likely")]
    public Task A_fitted_table_gives_its_estimate(string table, string options, string finding) =>
        Opens($"fit TABLE --observed y=1 --tolerance 0.5 {options}", finding, table);

    private async Task Opens(string command, string finding, string table = "")
    {
        var said = await Run([
            .. CommandLineParser.SplitCommandLine(command).Select(word => word == "TABLE" ? Write("table.csv", table) : word),
        ]);

        var belowTitle = said.Out.Split("==\n", 2)[^1];
        Assert.StartsWith(finding, belowTitle.ReplaceLineEndings(" ") + said.Error, StringComparison.Ordinal);
    }
}
