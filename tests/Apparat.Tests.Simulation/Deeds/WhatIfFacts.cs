namespace Apparat.Tests.Deeds;

/// <summary>What-ifs in everyday words. The questions are invented.</summary>
public sealed class WhatIfFacts
{
    private static readonly Scenario Party = ScenarioFile.Load("history/bolshevik-party/scenario.yaml");

    [Fact]
    public void Questions_are_played_as_asked_or_refused_with_a_reason()
    {
        string[] folder = ["tests", "Cases", "deeds"];
        var answers =
            from question in File.ReadLines(Path.Combine([Golden.Root, .. folder, "questions.txt"]))
            let reading = WhatIf.Read(Party, question)
            select $"{question}\n  {reading.Change ?? $"NO. {reading.Says} Try: {reading.Instead.FirstOrDefault("the whole menu")}"}\n";

        Golden.Holds(string.Concat(answers), [.. folder, "answers.txt"]);
    }

    [Theory]
    [InlineData("What if Trotsky had succeeded Lenin?", "Trotsky")]
    [InlineData("Suppose Lenin is succeeded by Kamenev", "Kamenev")]
    [InlineData("What if Bukharin had taken over after Lenin died?", "Bukharin")]
    [InlineData("what if zinoviev became leader instead of stalin", "Zinoviev")]
    [InlineData("What if Trotsky had won?", "Trotsky")]
    public void A_rival_who_is_to_come_to_power_is_offered_the_post_first(string asked, string rival) =>
        Assert.Equal($"What if {rival} had been General Secretary?", WhatIf.Read(Party, asked).Instead[0]);

    [Theory]
    [InlineData("Zinoviev and Kamenev never broke with Stalin", "Zinoviev supports Stalin from 1922-04-03; Kamenev supports Stalin from")]
    [InlineData("Bukharin had joined the United Opposition", "Bukharin allies with Trotsky against Stalin from 1926-01-01;")]
    [InlineData("Bukharin had joined the United Opposition in 1927", "Bukharin allies with Trotsky against Stalin from 1927-01-01;")]
    [InlineData("Stalin had been removed at the 1924 congress", "C56 from 1924-01-21")]
    [InlineData("Stalin had been removed at the Thirteenth Congress in May 1924", "C56 from 1924-05-01")]
    public void An_alliance_that_lasts_or_grows_and_a_removal_at_a_congress_are_played(string asked, string change) =>
        Assert.Contains(change, WhatIf.Read(Party, asked).Change, StringComparison.Ordinal);

    [Fact]
    public void A_congress_that_has_only_a_number_needs_a_year() =>
        Assert.Equal(
            "What if Stalin had been removed in 1924?",
            WhatIf.Read(Party, "Stalin had been removed at the 13th Party Congress").Instead[0]
        );

    [Fact]
    public void Every_question_of_the_phrasebook_finds_itself() =>
        Assert.All(Party.Phrasebook.Questions, q =>
            Assert.Equal(q.Question == "What if Lenin had lived?" ? null : q.Change, WhatIf.Read(Party, q.Question).Change)
        );

    [Fact]
    public void A_scenario_without_a_phrasebook_answers_and_suggests_what_it_can_play()
    {
        var board = ScenarioFile.Load(AtTheConsole.Board);

        Assert.Equal("Second trustee holds Chair", WhatIf.Read(board, "what if the second trustee had become chair").Change);
        Assert.NotNull(WhatIf.Read(board, WhatIf.Read(board, "What if the second trustee had won?").Instead[0]).Change);
        Assert.Empty(WhatIf.Read(board, "What if it rained?").Instead);
    }

    [Fact]
    public void Nobody_dies_twice() =>
        Assert.Equal(
            1928,
            Assert.Single(ScenarioFile.Amended(Party, ["What if Lenin died in 1928?"], []).Events, e => e.Name == "Lenin dies").Date.Year
        );
}
