namespace Apparat.Tests;

/// <summary><c>apparat power</c>: what its options mean together.</summary>
public sealed class PowerCommandFacts : AtTheConsole
{
    // The largest wins with any one of the three small ones, and so do these together. It just loses alone, and so do two of them.
    // Where it takes four votes, the largest needs two: it just loses with one, and so do all three.
    [Theory]
    [InlineData("[3; 2, 1, 1, 1]", 2, 2)]
    [InlineData("[4; 2, 1, 1, 1]", 1, 2)]
    public async Task Coalitions_that_just_win_and_just_lose_are_counted_by_kind(string game, int winning, int losing)
    {
        var found = (await Run("coalitions", game, "--json")).Json;

        Assert.Equal((winning, losing), ((int)found["minimal_winning_kinds"]!, (int)found["maximal_losing_kinds"]!));
    }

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
