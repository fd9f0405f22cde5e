using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>explain</c> on rules that come without people, and the commands that point to it.</summary>
public sealed class ExplainYearsFacts : AtTheConsole
{
    private const string Rules =
        "The chair appoints the nine directors for three years. Three retire each year. The board elects the chair.";
    private const string Answer = "Within two years, people whom a new Chair chose are enough";

    public ExplainYearsFacts() => Write("rules.txt", Rules);

    [Fact]
    public async Task The_shipped_example_gets_its_sentence_and_its_dots()
    {
        var said = await Run("explain", "garden-society");

        Assert.StartsWith(Answer, said.Out, StringComparison.Ordinal);
        Assert.Contains("year 2   ●●●●●●●  7 of 7\n", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_its_import_and_its_words_get_one_answer()
    {
        await Run("import", Path("rules.txt"), "--out", Path("draft"));

        foreach (var rules in new[] { Path("rules.txt"), Path("draft"), Rules })
            Assert.StartsWith(Answer, (await Run("explain", rules)).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_has_the_JSON_and_the_exit_code_of_a_review()
    {
        var (explained, linted) = (await Run("explain", Path("rules.txt"), "--json"), await Run("lint", Path("rules.txt"), "--json"));

        Assert.Equal((linted.Code, linted.Out), (explained.Code, explained.Out));
        Assert.Equal("[0,3,6,9]", JsonNode.Parse(explained.Out)!["charters"]![0]!["review"]!["years"]!["own"]!.ToJsonString());
    }

    [Theory]
    [InlineData("run")]
    [InlineData("tell")]
    [InlineData("play")]
    public async Task A_command_that_needs_people_points_to_it(string command)
    {
        foreach (var rules in new[] { Path("rules.txt"), "chair -> board -> chair" })
            Assert.Contains("apparat explain ", (await Run(command, rules)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_draft_without_people_points_to_its_document()
    {
        await Run("import", Path("rules.txt"), "--out", Path("draft"));

        var said = await Run("play", Path("draft"));

        Assert.Contains(
            "apparat explain on the document from which this draft was imported",
            said.Error.ReplaceLineEndings(" "),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("the chair appoints the board.txt", "There is no file")]
    [InlineData("leek and potato soup", "\"chair -> board -> chair\"")]
    public async Task Other_words_are_an_error(string words, string message)
    {
        var said = await Run("explain", words);

        Assert.Equal((ExitCode.WrongUse, ""), (said.Code, said.Out));
        Assert.Contains(message, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sketch_is_told_of_a_missing_clause_only_on_request()
    {
        const string Sketch = "captain -> selectors -> captain";

        Assert.DoesNotContain("TEN002", (await Run("lint", Sketch)).Out, StringComparison.Ordinal);
        Assert.Contains("TEN002", (await Run("lint", Sketch, "--all")).Out, StringComparison.Ordinal);
        Assert.Contains("TEN002", (await Run("lint", Sketch, "--json")).Out, StringComparison.Ordinal);
    }
}
