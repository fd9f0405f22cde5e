using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat decided</c>: when was it decided?</summary>
public sealed class DecidedCommandFacts : AtTheConsole
{
    private static readonly string[] History = ["decided", Board, "--run", "5", "--runs", "20", "--step", "24", "--seed", "3"];

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_history_is_told_with_its_turning_points_and_what_could_still_have_been_done()
    {
        var said = await Run(History);

        Assert.Equal(ExitCode.Done, said.Code);
        Golden.Holds(said.Out, "tests", "Cases", "cli", "decided.txt");
    }

    [Fact]
    public async Task The_last_point_knows_how_it_ended_and_the_same_question_gives_the_same_answer()
    {
        var said = await Run([.. History, "--moves", "0", "--json"]);
        var last = said.Json["points"]!.AsArray()[^1]!;

        Assert.Equal("2029-12-31", (string)last["known_before"]!);
        Assert.True((double)last["probability"]!["value"]! is 0 or 1);
        Assert.Equal(said.Out, (await Run([.. History, "--moves", "0", "--json"])).Out);
        Assert.Empty(said.Json["moves"]!.AsArray());
    }

    [Fact]
    public async Task Without_a_number_it_follows_the_first_run()
    {
        var said = await Run("decided", Board, "--runs", "2", "--step", "60", "--moves", "0", "--json");

        Assert.Equal("run 0", (string)said.Json["path"]!);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_case_with_a_record_follows_the_run_that_tell_picks_to_its_win()
    {
        const string Party = "history/bolshevik-party";

        var said = await Run("decided", Party, "--runs", "2", "--step", "48", "--turns", "1", "--moves", "0", "--json");

        Assert.Equal($"run {PrecomputedResults.Read(Party)!.ClosestRun}", (string)said.Json["path"]!);
        Assert.Equal(1, (double)said.Json["points"]!.AsArray()[^1]!["probability"]!["value"]!);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Cancelled_it_tells_the_points_that_are_finished()
    {
        using var cancel = new CancellationTokenSource();
        var said = await Run(
            ["decided", Board, "--run", "3", "--step", "24", "--seed", "3", "--runs", "300", "--progress", "json", "--json"],
            cancel.Token,
            line =>
            {
                if (line.StartsWith('{') && (int)JsonNode.Parse(line)!["number"]! == 3)
                    cancel.Cancel();
            }
        );

        Assert.Equal(ExitCode.Cancelled, said.Code);
        Assert.False((bool)said.Json["is_complete"]!);
        Assert.InRange(said.Json["points"]!.AsArray().Count, 2, 5);
    }
}
