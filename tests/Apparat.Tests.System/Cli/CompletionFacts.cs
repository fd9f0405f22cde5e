namespace Apparat.Tests;

/// <summary>What a shell offers on the Tab key, and what the program thinks was meant.</summary>
public sealed class CompletionFacts : AtTheConsole
{
    [Theory]
    [InlineData("apparat li", "lint")]
    [InlineData("/usr/bin/apparat exp", "explain")]
    [InlineData("apparat lint --fail", "--fail-on")]
    [InlineData("apparat lint x.yaml --fail-on e", "error")]
    [InlineData("apparat lint --out sa", "sarif")]
    [InlineData("apparat explain governance/self-perpetuating-b", Board)]
    [InlineData("apparat help GAP00", "GAP001", "GAP002", "GAP003", "GAP004", "GAP005", "GAP006", "GAP007")]
    [InlineData("apparat completion ", "bash", "fish", "powershell", "zsh")]
    [InlineData("apparat lint nothing-like-this")]
    public async Task What_may_follow_is_offered(string line, params string[] words)
    {
        var said = await Run("completion", "--line", line);

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Equal(words, said.Out.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_script_for_bash_completes()
    {
        var script = (await Run("completion", "bash")).Out;
        var program = OtherPrograms.ApparatDll;
        var typed =
            $"apparat() {{ dotnet '{program}' \"$@\"; }}\n{script}\nCOMP_LINE='apparat compl and more' COMP_POINT=13 COMP_WORDS=(apparat compl) COMP_CWORD=1\n_apparat\necho \"${{COMPREPLY[*]}}\"";

        Assert.Equal("completion\n", (await OtherPrograms.Run(new("bash", ["--norc", "-c", typed]))).Out);
    }

    [Fact]
    public async Task An_unknown_shell_is_told_which_there_are() =>
        Assert.Contains("bash|zsh|fish|powershell", (await Run("completion", "tcsh")).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("There is no command lnit. Did you mean lint?", "lnit")]
    [InlineData("There is no option --thread. Did you mean --threads?", "run", Board, "--thread")]
    [InlineData("apparat check does not take \"two\" here.", "check", "one", "two")]
    [InlineData(
        "There is no scenario \"self-perpetuating-bord\". Did you mean governance/self-perpetuating-board?",
        "check",
        "self-perpetuating-bord"
    )]
    [InlineData("There is no game \"games/eu-counsil\". Did you mean games/eu-council?", "power", "games/eu-counsil")]
    [InlineData("There is no command or lint rule called CAP01. Did you mean CAP001?", "help", "CAP01")]
    public async Task What_was_probably_meant_is_offered(string message, params string[] args)
    {
        var said = await Run(args);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.StartsWith($"apparat: {message}", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_version_is_told_in_both_forms_that_programs_know()
    {
        var said = await Run("--version");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Equal((await Run("version")).Out, said.Out);
    }
}
