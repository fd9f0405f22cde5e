using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat play --dilemmas --move</c> with moves of this and of earlier versions.</summary>
public sealed class ScriptedGameFacts : AtTheConsole
{
    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData("Stalin", "6969", "hush strike left unite blame force finish", ExitCode.Done)]
    [InlineData("Trotsky", "5497", "preempt conform nep unite accuse", ExitCode.Done)]
    [InlineData("Stalin", "0", "4", ExitCode.WrongUse)]
    [InlineData("Stalin", "0", "finish", ExitCode.WrongUse)]
    [InlineData("Stalin", "0", "sing", ExitCode.WrongUse)]
    public async Task A_script_answers_every_dilemma_with_one_of_its_options(string player, string run, string moves, int code)
    {
        string[] game = ["play", "history/bolshevik-party", "--dilemmas", "--as", player, "--seed", "1", "--run", run, "--json"];

        var said = await Run([.. game, .. moves.Split(' ').SelectMany(move => new[] { "--move", move })]);

        Assert.Equal(code, said.Code);
        Assert.Equal(code == ExitCode.WrongUse, said.Error.Contains("is no option", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Games_saved_before_there_were_editions_go_on_as_they_did()
    {
        var file = System.IO.Path.Combine(Golden.Root, "tests", "Apparat.Tests.System", "Released", "files", "0.4.0", "saved-games.json");
        foreach (var saved in JsonNode.Parse(await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken))!.AsArray())
        {
            var said = await Run([.. ((string)saved!["command"]!).Split(' '), "--json"]);
            var now = JsonNode.Parse(said.Out)!;

            Assert.Contains("--edition plain", said.Error, StringComparison.Ordinal);
            Assert.All(["moves", "contenders", "turn"], field =>
                Assert.True(JsonNode.DeepEquals(saved[field], now[field]), $"{now[field]}")
            );
        }
    }

    [Theory]
    [InlineData("--move 1", "--edition classroom --as Stalin --move pack")]
    [InlineData("--move 1 --edition plain", "--edition plain --as Stalin --move hush")]
    [InlineData("--move pass", "--edition plain --as Stalin --move pass")]
    [InlineData("--move pack", "--edition classroom --as Stalin --move pack")]
    [InlineData("--move 1 --why molotov", "Molotov voted for it. What weighed most for that: loyalty to Stalin")]
    public async Task A_game_names_its_edition_and_explains_a_vote(string options, string text) =>
        Assert.Contains(text, (await Play($"Stalin {options}")).Out, StringComparison.Ordinal);

    [Theory]
    [InlineData("--edition school", "Its editions are classroom and plain")]
    [InlineData("--edition classroom --move hush", "is no option now")]
    [InlineData("--move hush --move typo", "\"typo\" is no option")]
    [InlineData("--plans --why Molotov", "without --plans")]
    [InlineData("--why Molotov", "no vote to explain")]
    [InlineData("--move 1 --why Lenin", "You can ask about")]
    public async Task What_a_game_does_not_have_is_refused(string options, string text)
    {
        var said = await Play($"Stalin {options}");

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains(text, said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Trotsky")]
    [InlineData("Stalin")]
    [InlineData("Zinoviev")]
    [InlineData("Kamenev")]
    [InlineData("Bukharin")]
    [InlineData("Pyatakov")]
    public async Task The_first_decision_is_short(string player)
    {
        var decision = (await Play(player)).Out.Split("Round 1 of")[1].Split($"{player}>")[0];

        Assert.InRange(decision.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Length, 60, 115);
    }

    private Task<Said> Play(string options) => Run($"play history/bolshevik-party --dilemmas --as {options}".Split(' '));
}
