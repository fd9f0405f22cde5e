namespace Apparat.Tests.Deeds;

/// <summary>Deeds at the command line, and <c>apparat play</c>.</summary>
public sealed class DeedCommandFacts : AtTheConsole
{
    private string Club => Write("club.yaml", DeedFacts.Text);

    [Theory]
    [InlineData("compare", "--runs", "6")]
    [InlineData("run", "--runs", "6", "--no-files")]
    [InlineData("tell")]
    public async Task A_deed_that_found_no_occasion_is_told(string command, params string[] more)
    {
        var said = await Run([command, Club, "--with", Write("deeds.txt", "Finn moves against Ada\n"), "--json", .. more]);

        Assert.Contains("did not hold the seats", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deed_of_the_file_can_be_a_factor()
    {
        const string more = """
            deeds: [Basil moves against Ada, Celia votes yes, Dan votes yes, Finn votes no]
            factors:
              The challenge: {kind: people, without: Basil moves against Ada does not happen}
            """;
        var file = Write("club.yaml", DeedFacts.Text + more);
        var compared = await Run("compare", file, "--with", "without The challenge", "--runs", "6", "--json");
        var explained = await Run("explain", file, "--runs", "4", "--html", Path("page.html"), "--json");

        Assert.Equal(6, (int)compared.Json["counts"]!["only_first"]!);
        Assert.Contains("was played in 0 of", explained.Out + explained.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_search_for_moves_finds_the_deed_that_turns_a_vote()
    {
        const string close = "Basil moves against Ada in 2020-03; Ada votes no; Dan votes yes; Eve votes no";
        var said = await Run("decided", Club, "--with", close, "--run", "0", "--runs", "20", "--step", "12", "--json");
        var best = said.Json["moves"]!.AsArray().Single(m => (string?)m!["actor"] == "Celia" && m["deed"] is not null)!;

        Assert.True((double)best["with"]!["value"]! is 0 or 1);
        Assert.NotEqual(0, (double)best["effect"]!["value"]!);
    }

    [Fact]
    public async Task A_scripted_game_is_the_run_with_its_deeds()
    {
        var script = Write("moves.txt", "offer Celia an alliance against Ada; move against Ada\nsupport Basil\nend\n");
        var game = (await Run("play", Club, "--as", "basil", "--as", "Celia", "--move", script, "--replays", "4", "--json")).Json;
        var deeds = game["deeds"]!.AsArray().Select(d => (string)d!["deed"]!).ToList();
        var told = await Run("tell", Club, "--with", string.Join("; ", deeds), "--json");

        Assert.Equal("Celia supports Basil from 2020-01 until 2020-06", deeds[2]);
        Assert.Equal((string?)told.Json["fingerprint"], (string?)game["fingerprint"]);
    }

    [Fact]
    public async Task A_script_is_stopped_at_a_move_that_is_not_offered()
    {
        var said = await Run("play", Club, "--as", "Basil", "--move", "pass", "--move", "appoint Finn to Agents", "--json");

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("Move 2: The rules do not offer Basil", said.Error, StringComparison.Ordinal);
        Assert.Contains("move to remove X from Board", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_player_is_asked_again_after_a_slip_and_can_go_on_later()
    {
        Typing = "help\n99\nI ally with Celia\noppose Adda\noppose Ada\n\nQuit\n";
        var said = await Run("play", Club, "--as", "Basil");

        Assert.Contains("Type a move from the list", said.Out, StringComparison.Ordinal);
        Assert.Contains("cannot read the move \"99\"", said.Out, StringComparison.Ordinal);
        Assert.Contains("Say against whom", said.Out, StringComparison.Ordinal);
        Assert.Contains("Did you mean \"Ada\"?", said.Out, StringComparison.Ordinal);
        Assert.Contains("1 January 2021: you are Basil", said.Out, StringComparison.Ordinal);
        Assert.EndsWith("--as Basil --move 'oppose Ada' --move pass\n", said.Out, StringComparison.Ordinal);
    }
}
