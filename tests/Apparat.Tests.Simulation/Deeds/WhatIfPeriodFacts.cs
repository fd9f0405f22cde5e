namespace Apparat.Tests.Deeds;

/// <summary>What-ifs are played in the period of the question, and those of the menu come with the scenario.</summary>
public sealed class WhatIfPeriodFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";

    private static readonly Scenario Party = ScenarioFile.Load(Flagship);

    [Theory]
    [InlineData("What if Stalin could not appoint officials?", "without The power to appoint")]
    [InlineData("Stalin could not appoint officials after 1925", "without The power to appoint from 1926-01-01")]
    [InlineData(
        "party elections had been fair from 1923",
        "without The list for the congress from 1923-01-01; without Control of delegates from 1923-01-01"
    )]
    [InlineData("Trotsky had been General Secretary", "Trotsky becomes General Secretary on 1924-02-01")]
    [InlineData("Stalin was never Lenin's go-between", "strike C38 from 1922-04-03")]
    [InlineData("strike C8 from 1926-01-01; b_loy is 0", "strike C8 from 1926-01-01; b_loy is 0")]
    [InlineData("bodies keep their first size", "bodies keep their first size")]
    public void Rules_go_from_the_first_day_and_posts_change_when_the_period_starts_unless_they_have_a_day(string asked, string words)
    {
        var played = Played(Party, asked);

        Assert.Equal((words, Party.Question!.Branch), (played.Words, played.Baseline?.Until));
    }

    [Theory]
    [InlineData("Trotsky had been General Secretary in 1922")]
    [InlineData("Trotsky became General Secretary in 1923")]
    [InlineData("Stalin had died in 1923")]
    [InlineData("Lenin had died in 1923")]
    [InlineData("Stalin had not been General Secretary")]
    public void What_the_real_seats_would_undo_is_played_from_the_first_day(string asked) => Assert.Null(Played(Party, asked).Baseline);

    [Fact]
    public void A_cause_that_cannot_start_later_takes_no_day() =>
        Assert.Throws<ScenarioException>(() => ScenarioFile.Change(Party, ["without Qualities of the holder from 1925-01-01"], []));

    [Fact]
    public void Someone_who_lives_on_does_not_lose_the_seat_on_the_day_of_the_real_death()
    {
        var trace = Histories.Tell(
            ScenarioFile.Amended(Party, ["Lenin dies does not happen; the record holds until 1924-01-20"], []),
            1922,
            0
        );

        Assert.DoesNotContain(trace.Entries, e =>
            e.Kind == TraceKind.Left && e.Person == Party.Cast.Founders[0] && e.Turn == Party.Calendar.At(Party.Question!.Branch!.Value)
        );
    }

    [Theory]
    [InlineData($"{Flagship}/recorded.yaml", "Lenin dies in 1923")]
    [InlineData("history/cpsu-1953")]
    public void The_menu_is_shipped_with_the_answers_baseline_except_for_what_the_real_seats_would_undo(
        string name,
        params string[] earlier
    )
    {
        var (scenario, saved) = (ScenarioFile.Load(name), PrecomputedResults.Read(name)!.Versions);
        var baseline = new Replay(scenario.Question!.Branch!.Value);

        var inThePeriod = WhatIf
            .Menu(scenario)
            .Where(entry => WhatIf.Read(scenario, entry.Question).Change is not null)
            .Select(entry => Played(scenario, entry.Question))
            .ToLookup(played => played.Baseline == baseline);

        Assert.All(inThePeriod[true], played => Assert.Equal(Runs(baseline), Runs(played.Change)));
        Assert.Equal(earlier, inThePeriod[false].Where(played => Runs(played.Change) > 0).Select(played => played.Words));

        int Runs(Amendment change) => saved[change.Describe(scenario)].Fates.Length;
    }

    [Fact]
    public async Task A_shipped_what_if_says_so_and_has_a_later_start_as_its_second_figure_and_the_supporters()
    {
        var said = await Run("what-if", Flagship, "What if Stalin could not appoint officials?");

        Assert.StartsWith(SimulationResults.WereSaved, said.Error, StringComparison.Ordinal);
        Golden.Holds(said.Out, "tests", "Cases", "cli", "what-if-shipped.txt");
    }

    [Fact]
    public async Task The_printed_comparison_has_the_same_wins()
    {
        var result = (await Run("what-if", Flagship, "Lenin had died later", "--runs", "6", "--json")).Json;

        var compared = await Run(
            "compare",
            $"{result["scenario_file"]}",
            "--in",
            $"the record holds until {result["from"]}",
            "--with",
            $"{result["change"]}",
            "--runs",
            "6",
            "--json"
        );

        var counts = compared.Json["counts"]!;
        Assert.False((bool)result["is_shipped"]!);
        Assert.Equal((int)counts["both"]! + (int)counts["only_second"]!, (int)result["wins"]![0]!["runs"]!);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task An_edited_scenario_gets_no_shipped_what_if()
    {
        var copy = CopyOf("history/cpsu-1953");
        Assert.True(await IsShipped());

        await File.AppendAllTextAsync($"{copy}/scenario.yaml", "\n# edited\n");

        Assert.False(await IsShipped());

        async Task<bool> IsShipped() => (bool)(await Run("what-if", copy, "1", "--json")).Json["is_shipped"]!;
    }

    private static PeriodChange Played(Scenario scenario, string asked) => PeriodChange.Of(scenario, asked, WhatIf.Read(scenario, asked));
}
