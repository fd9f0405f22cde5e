using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat lint .</c> and the <c>apparat.yaml</c> that holds for it.</summary>
public sealed class LintFolderFacts : AtTheConsole
{
    private const string Closed =
        "scenario: a club\nfrom: 2026-01-01\nuntil: 2026-12-31\norgans:\n  Board: {seats: 9, term: 3 years}\nclauses:\n  B1: Board coopts Board by majority\n";

    private const string Accepted =
        "accepted:\n  - {rule: CAP001, about: board, reason: until the members meet, owner: the secretary, expires: 2026-06-30}\n";

    [Fact]
    public async Task Every_scenario_below_a_folder_is_linted_and_nothing_else()
    {
        Put("chess/scenario.yaml", Closed);
        Put("old/by-laws.yml", Closed);
        Put(
            "old/as.yaml",
            "{\"scenario\": \"as JSON\", \"from\": \"2026-01-01\", \"until\": \"2026-12-31\", \"organs\": {\"Board\": {\"seats\": 9}}, \"clauses\": {\"B1\": \"Board coopts Board by majority\"}}"
        );
        Put("broken/scenario.yaml", "organs: [");
        Put("other/compose.yaml", "services: {web: {image: web}}\n");
        Put("other/tests.yaml", "scenario:\n  test_sequence: [lint]\n");
        Put(".tool/scenario.yaml", Closed);
        Put("node_modules/a/scenario.yaml", Closed);
        await Run("run", Board, "--runs", "2", "--out", Path("results"));

        var said = await Run("lint", Path("."), "--json");

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Equal(["chess/scenario.yaml", "old/as.yaml", "old/by-laws.yml"], Files(said.Json["charters"]!));
        Assert.Equal(["broken/scenario.yaml"], Files(said.Json["unread"]!));
        var text = await Run("lint", Path("."));
        Assert.Contains("\nSummary\n", text.Out, StringComparison.Ordinal);
        Assert.Matches(@"\n4 scenarios: \d+ errors?.*; 1 cannot be read\n$", text.Out);
    }

    [Fact]
    public async Task A_folder_that_is_a_scenario_stands_for_itself()
    {
        Put("chess/scenario.yaml", Closed);
        Put("chess/drafts/scenario.yaml", Closed);

        var said = await Run("lint", Path("chess"));

        Assert.Contains("CAP001", said.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("Summary", said.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("drafts", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_folder_without_scenarios_says_what_one_is_and_how_to_start()
    {
        Directory.CreateDirectory(Path("empty"));

        var said = await Run("lint", Path("empty"));

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("A scenario is a .yaml file with a line \"scenario: TITLE\"", said.Error, StringComparison.Ordinal);
        Assert.Contains("apparat new", said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("rules: {CAP001: off}", false)]
    [InlineData("rules: {cap: no}", false)]
    [InlineData("rules: {all: off}", false)]
    [InlineData("rules: {all: off, CAP: on}", true)]
    [InlineData("rules: {CAP: off, CAP001: on}", true)]
    [InlineData("rules:", true)]
    public async Task Rules_are_switched_by_id_by_family_or_all_and_the_narrower_counts(string settings, bool isOn)
    {
        Put("clubs/chess/scenario.yaml", Closed);
        Put("apparat.yaml", settings + "\n");

        var charter = (await Run("lint", Path("clubs"), "--json")).Json["charters"]![0]!;

        Assert.Equal(isOn, charter["findings"]!.AsArray().Any(f => (string)f!["rule"]! == "CAP001"));
        Assert.Equal(!isOn, charter["rules_off"] is JsonArray off && off.Any(r => (string)r! == "CAP001"));
    }

    [Fact]
    public async Task An_accepted_finding_does_not_count_until_it_expires()
    {
        Put("chess/scenario.yaml", Closed);
        Put("apparat.yaml", Accepted);

        var inTime = await Run("lint", Path("."), "--fail-on", "error", "--as-of", "2026-06-30");
        var late = await Run("lint", Path("."), "--fail-on", "error", "--as-of", "2026-07-01");

        Assert.Equal(ExitCode.Done, inTime.Code);
        Assert.Contains("until the members meet (the secretary, until 2026-06-30)", inTime.Out, StringComparison.Ordinal);
        Assert.Empty(inTime.Error);
        Assert.Equal(ExitCode.Findings, late.Code);
        Assert.Contains("apparat.yaml:2:", late.Error, StringComparison.Ordinal);
        Assert.Contains("it counts again", late.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_nearest_settings_hold_and_an_entry_can_name_its_scenario()
    {
        Put("chess/scenario.yaml", Closed);
        Put("go/scenario.yaml", Closed);
        Put("own/scenario.yaml", Closed);
        Put("own/apparat.yaml", "# nothing is accepted here\nrules: {GAP: off}\n");
        Put("apparat.yaml", Accepted.Replace("about: board", "in: chess", StringComparison.Ordinal));

        var charters = (await Run("lint", Path("."), "--json", "--as-of", "2026-01-01")).Json["charters"]!.AsArray();

        Assert.Equal(
            [true, false, false],
            charters.Select(c => c!["findings"]!.AsArray().Any(f => (string)f!["rule"]! == "CAP001" && f["accepted"] is not null))
        );
    }

    [Fact]
    public async Task What_matches_nothing_is_told_only_if_everything_was_linted()
    {
        Put("chess/scenario.yaml", Closed);
        Put("apparat.yaml", "accepted: {rule: TEN004, reason: we like it, owner: the secretary}\n");

        Assert.Contains("No finding of TEN004 matches", (await Run("lint", Path("."))).Error, StringComparison.Ordinal);
        Assert.Empty((await Run("lint", Path("chess"))).Error);
    }

    [Theory]
    [InlineData("rules: {GAP04: off}", "Did you mean GAP004?")]
    [InlineData("rules: {GAP004: maybe}", "on or off")]
    [InlineData("rules: [GAP004]", "names with values")]
    [InlineData("rule: {GAP004: off}", "Did you mean \"rules\"?")]
    [InlineData("accepted: [CAP001]", "rule: CAP001")]
    [InlineData("accepted: [{rule: CAP001, owner: me}]", "needs reason")]
    [InlineData("accepted: [{rule: CAP, reason: so, owner: me}]", "the id of a rule")]
    [InlineData("accepted: [{rule: CAP001, reason: so, owner: me, in: nowhere}]", "no file or folder \"nowhere\"")]
    [InlineData("accepted: [{rule: CAP001, reason: so, owner: me, expires: soon}]", "\"soon\" is not a date")]
    [InlineData("rules: {", "apparat.yaml:")]
    public async Task A_mistake_in_the_settings_has_its_place_and_repair(string settings, string says)
    {
        Put("chess/scenario.yaml", Closed);
        Put("apparat.yaml", settings + "\n");

        var said = await Run("lint", Path("chess"));

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains("apparat.yaml:", said.Error, StringComparison.Ordinal);
        // Long messages are broken between words.
        Assert.Contains(
            says,
            string.Join(' ', said.Error.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)),
            StringComparison.Ordinal
        );
        Assert.Empty(said.Out);
    }

    private void Put(string name, string text)
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path(name))!);
        Write(name, text);
    }

    private string[] Files(JsonNode charters) =>
        [.. charters.AsArray().Select(c => System.IO.Path.GetRelativePath(Path("."), (string)c!["file"]!).Replace('\\', '/'))];
}
