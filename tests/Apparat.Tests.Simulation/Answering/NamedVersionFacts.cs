namespace Apparat.Tests.Answering;

/// <summary>The versions that a scenario names for its answer.</summary>
public sealed class NamedVersionFacts : AtTheConsole
{
    [Fact]
    public void Only_one_with_a_question_joins_the_menu_after_the_numbered_entries_and_before_the_job()
    {
        var before = WhatIf.Menu(ScenarioFile.Load(Board));

        var menu = WhatIf.Menu(
            ScenarioFile.Load(
                With("open: {change: strike B1/slate, question: \"What if anyone could stand?\"}\n  quiet: {change: nu is 0}")
            )
        );

        Assert.Equal(
            [.. before[..^1].Select(entry => entry.Question), "What if anyone could stand?", "What if the job had never had any powers?"],
            menu.Select(entry => entry.Question)
        );
    }

    [Theory]
    [InlineData("open: {played: Nothing.}", "changes nothing")]
    [InlineData("open: {change: strike B99}", "B99")]
    public void A_mistake_is_an_error_at_its_line(string version, string message)
    {
        var error = Assert.Throws<ScenarioException>(() => ScenarioFile.Load(With(version))).Result.Diagnostics[0];

        Assert.Equal(("named.yaml", 3), (error.Span.File, error.Span.Line));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    // Two of them have "1922" in their names. In a what-if's own words, that year would mean a start without the real seats.
    [Fact]
    public void Every_version_of_the_flagship_keeps_the_real_seats_and_so_can_be_quoted()
    {
        var party = ScenarioFile.Load("history/bolshevik-party/recorded.yaml");

        var quoted = new AnswerVariants(party, null, 1, new ExplainSizes()).Quoted;

        Assert.Equal(party.Versions.Select(version => version.Name), quoted.Select(version => version.Name));
    }

    private string With(string versions)
    {
        CopyOf(Board);
        return Write("copy/named.yaml", $"based on: scenario.yaml\nversions:\n  {versions}\n");
    }
}
