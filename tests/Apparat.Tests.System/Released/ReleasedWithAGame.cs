using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What users stored with version 0.9.0: a game, a fit, a scenario, a result folder, answers, a baseline and a meeting.</summary>
public sealed class ReleasedWithAGame : OnReleasedFiles
{
    [Fact]
    public async Task The_moves_of_a_game_give_the_same_votes()
    {
        var game = "history/bolshevik-party --seed 1922 --run 0 --dilemmas --edition classroom --as Trotsky --json".Split(' ');

        var now = (await Run(["play", .. game, "--move", Then("game-moves.txt")])).Json;

        var then = JsonNode.Parse(await File.ReadAllTextAsync(Then("game-expected.json")))!;
        Assert.Equal(
            Each(then["contenders"], one => $"{one![0]} {one[1]}"),
            Each(now["contenders"], one => $"{one!["name"]} {one["votes"]}")
        );
        Assert.Equal(Each(then["votes"], vote => $"{vote}"), Each(now["news"], item => $"{item!["vote"]}"));
    }

    [Fact]
    public async Task The_runs_of_the_recorded_start_verify()
    {
        await ZipFile.ExtractToDirectoryAsync(Then("results.zip"), Then("."), TestContext.Current.CancellationToken);

        var said = await Run("verify", Then("result"), "--json");

        Assert.Equal((ExitCode.Done, "true", "10"), (said.Code, $"{said.Json["holds"]}", $"{said.Json["runs"]}"));
    }

    [Fact]
    public async Task A_fit_is_still_used()
    {
        var said = await Run("explain", Then("senate.yaml"), "--runs", "4", "--html", Path("senate.html"));

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains(
            "use inputs fitted to the record up to 31 December 2020",
            said.Out.ReplaceLineEndings(" "),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("senate.fit.json", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scenario_is_usable_and_its_own_what_if_keeps_its_number()
    {
        Assert.Equal(ExitCode.Done, (await Run("check", Then("kiln"))).Code);

        var said = await Run("what-if", Then("kiln"), "11", "--runs", "2", "--json");

        Assert.Equal("What if anybody could stand for the Council?", $"{said.Json["question"]}");
    }

    [Fact]
    public async Task A_baseline_accepts_what_it_accepted()
    {
        Assert.Equal(ExitCode.Findings, (await Run("lint", Then("choir.txt"))).Code);
        Assert.Equal(ExitCode.Done, (await Run("lint", Then("choir.txt"), "--baseline", Then("choir-baseline.json"))).Code);
    }

    [Fact]
    public async Task Confirmed_rules_stay_confirmed()
    {
        var said = await Run("rules", Then("choir.txt"), "--json");

        var confirmed = said.Json["facts"]!.AsArray().Where(fact => $"{fact!["status"]}" == "confirmed");
        Assert.Equal(["members_quorum 20", "members_amend 2/3"], confirmed.Select(fact => $"{fact!["id"]} {fact["answer"]}"));
    }

    [Fact]
    public async Task A_meeting_keeps_its_results()
    {
        var said = await Run("meeting", Then("annual-2027-05-10.meeting.yaml"), "--json");

        Assert.Equal(["Carried 22-3", "Carried 24-4"], Each(said.Json["agenda"], item => $"{item!["result"]}"));
    }

    private static IEnumerable<string> Each(JsonNode? list, Func<JsonNode?, string> text) => list!.AsArray().Select(text);

    private string Then(string name) => Path($"0.9.0/{name}");
}
