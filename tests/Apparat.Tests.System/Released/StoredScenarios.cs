namespace Apparat.Tests;

/// <summary>Scenarios, import folders, files of deeds and the moves of a game open whole.</summary>
public sealed class StoredScenarios : OnReleasedFiles
{
    [Fact]
    public async Task A_scenario_is_usable_and_its_own_what_if_keeps_its_number()
    {
        Assert.Equal(ExitCode.Done, (await Run("check", Path("0.9.0/kiln"))).Code);

        var said = await Run("what-if", Path("0.9.0/kiln"), "11", "--runs", "2", "--json");

        Assert.Equal("What if anybody could stand for the Council?", $"{said.Json["question"]}");
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task An_import_folder_carries_numbers_law_choices_and_edits_into_the_next_version()
    {
        Assert.Equal(ExitCode.Done, (await Run("check", Path("0.2.0/choir"))).Code);
        var then = JsonIn("0.2.0/choir/import.json");

        var said = await Run("import", Path("choir-amended.md"), "--out", Path("0.2.0/choir"), "--no-questions");

        Assert.Equal(ExitCode.Done, said.Code);
        var now = JsonIn("0.2.0/choir/import.json");
        Assert.All(["sizes", "turnout", "law", "choices", "edits"], key => Assert.Equal($"{then[key]}", $"{now[key]}"));
        var draft = await File.ReadAllTextAsync(Path("0.2.0/choir/scenario.yaml"));
        Assert.All(["President dismisses any Director", "Ines:", "sung longest"], text =>
            Assert.Contains(text, draft, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task An_import_folder_with_confirmed_answers_gives_the_finding_that_it_gave_then()
    {
        var findings = (await Run("lint", Path("0.3.0/choir"), "--json")).Json["charters"]![0]!["findings"]!.AsArray();

        Assert.Equal(["CAP003 9cbbb5e9239512cd"], findings.Select(finding => $"{finding!["rule"]} {finding["fingerprint"]}"));
    }

    [Fact]
    public async Task A_draft_may_keep_the_checks_that_nothing_uses()
    {
        var draft = await File.ReadAllTextAsync(Path("0.3.0/choir/scenario.yaml"));
        const string Unused = "  may mean:\n    1: [Board elects Board]\n  unsettled:\n    members_amend base: [1]\n";
        Assert.Contains("\nchecks:\n", draft, StringComparison.Ordinal);
        Write("0.3.0/choir/scenario.yaml", draft.Replace("\nchecks:\n", $"\nchecks:\n{Unused}", StringComparison.Ordinal));

        Assert.Equal(ExitCode.Done, (await Run("check", Path("0.3.0/choir"))).Code);
    }

    [Fact]
    public async Task A_file_of_deeds_gives_runs_with_all_the_columns_that_it_gave_then()
    {
        await Run("run", Path("board"), "--with", Path("0.2.0/deeds.txt"), "--runs", "3", "--out", Path("now"));

        Assert.Subset(Columns("now"), Columns("0.2.0/results").Except(RetiredColumns).ToHashSet());

        HashSet<string> Columns(string folder) => [.. File.ReadLines(Path($"{folder}/runs.csv")).First().Split(',')];
    }

    [Theory]
    [InlineData(
        "0.9.0",
        "Trotsky 3, Stalin 27, Zinoviev 10, Kamenev 4, Bukharin 2, Pyatakov 1",
        "Failed, 3 to 50, in the Central Committee|Passed, 49 to 4, in the Central Committee|"
    )]
    [InlineData(
        "0.10.0",
        "Trotsky 3, Stalin 41, Zinoviev 4, Kamenev 5, Bukharin 2, Pyatakov 1",
        "|Failed, 14 to 39, in the Central Committee||Passed, 52 to 11, in the Central Committee"
    )]
    public async Task The_moves_of_a_game_give_the_same_votes(string release, string contenders, string votes)
    {
        var options = "history/bolshevik-party --seed 1922 --run 0 --dilemmas --edition classroom --as Trotsky".Split(' ');

        var game = await JsonOf(["play", .. options, "--move", Path($"{release}/game-moves.txt")]);

        Assert.Equal(contenders, Listed(game["contenders"]!.AsArray(), "name", "votes"));
        Assert.Equal(votes.Split('|'), game["news"]!.AsArray().Select(item => $"{item!["vote"]}"));
    }
}
