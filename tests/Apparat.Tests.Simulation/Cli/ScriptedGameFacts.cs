using Apparat.Cli;

namespace Apparat.Tests;

/// <summary><c>apparat play --dilemmas --move</c> with moves that were written for the runs of version 0.3.0.</summary>
public sealed class ScriptedGameFacts : AtTheConsole
{
    [Theory]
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
}
