namespace Apparat.Tests;

/// <summary>Nobody pays for a reading that the command cannot keep.</summary>
public sealed class UnsavedReadingFacts : AtTheConsole
{
    [Theory]
    [InlineData("meeting")]
    [InlineData("rules")]
    public async Task Nothing_is_sent_if_the_answers_cannot_be_saved(string command)
    {
        using var model = new StandInModel(_ => "No.");
        Variables = model.Variables;
        // A folder in the file's place stands in the way of root as well.
        Directory.CreateDirectory(Path("rules.answers.yaml"));

        var said = await Run(command, Write("rules.txt", Rowers.Text(Rowers.MayExpel)), "--llm", "ollama/any");

        Assert.Equal((ExitCode.WrongUse, 0), (said.Code, model.Requests.Count));
        Assert.Contains("Nothing was sent.", said.Error, StringComparison.Ordinal);
    }
}
