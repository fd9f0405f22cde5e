using Apparat.Cli;

namespace Apparat.Tests;

/// <summary><c>apparat power</c>: what its options mean together.</summary>
public sealed class PowerCommandFacts : AtTheConsole
{
    [Fact]
    public async Task A_probability_given_for_one_player_holds_wherever_that_for_everyone_stands()
    {
        var game = Write(
            "game.yaml",
            "game: A council\nplayers:\n  Anna: {votes: 3}\n  Boris: {votes: 2}\n  Clara: {votes: 2}\nwins: votes > half\n"
        );

        var last = await Run("power", game, "--yes", "0.2", "--yes", "Anna=0.9", "--json");
        var first = await Run("power", game, "--yes", "Anna=0.9", "--yes", "0.2", "--json");

        Assert.Equal(ExitCode.Done, last.Code);
        Assert.Equal(last.Out, first.Out);
        Assert.NotEqual((await Run("power", game, "--yes", "0.2", "--json")).Out, first.Out);
    }
}
