using Apparat.Vocabulary;

namespace Apparat.Tests.Deeds;

/// <summary>Which episodes of a small recorded start give way to a change, and from when.</summary>
public sealed class ChangedStartFacts
{
    private const string Start = """
        events:
          2020-03-10: {name: the illness, what: Dora falls ill}
          2021-06-15: {name: the new seat, what: Board has 4 seats}
        deeds: [Emil opposes Carl from 2022-01]
        recorded start:
          the pact:
            deeds: [Anna allies with Bert against Carl from 2020-06 until 2020-12]
            depends on: [the illness, A1]
          the feud:
            deeds: [Fay opposes Carl from 2020-02 until 2020-04, Fay votes against Carl from 2020-09 until 2021-03]
            depends on: [the pact]
          the enlargement:
            events: [the new seat]
            depends on: [Board, Dora]
        """;

    private readonly Scenario _filed = Stage.Read(TextWith(Start));

    [Theory]
    [InlineData("the illness does not happen", "the pact; the feud")]
    [InlineData("the new seat happens 2 months later", "the enlargement")]
    [InlineData("strike A1", "the pact; the feud")]
    [InlineData("strike A1 from 2020-12-31", "the pact (from December 2020); the feud (from December 2020)")]
    [InlineData("strike A1 from 2021-01-01", "")]
    [InlineData("redraft A1: Members elect Board by two thirds", "the pact; the feud")]
    [InlineData("there are no alliances", "the pact; the feud")]
    [InlineData("Bert dies on 2020-08-20", "the pact (from September 2020); the feud (from September 2020)")]
    [InlineData("Carl dies on 2021-01-20", "the feud (from February 2021)")]
    [InlineData("Dora dies on 2021-06-30", "the enlargement")]
    [InlineData("Dora dies on 2021-07-01", "")]
    [InlineData("Emil dies on 2020-08-20", "")]
    [InlineData("Bert stays neutral from 2020-06", "the pact; the feud (from June 2020)")]
    [InlineData("Bert stays neutral on 2020-12-31", "the pact (from December 2020); the feud (from December 2020)")]
    [InlineData("Bert stays neutral on 2020-06-01", "the pact; the feud (from June 2020)")]
    [InlineData("Bert stays neutral from 2020-01 until 2020-05", "")]
    [InlineData("Bert stays neutral from 2021-01", "")]
    [InlineData("strike A1 from 2020-12-01; Bert stays neutral from 2020-08", "the pact (from August 2020); the feud (from August 2020)")]
    [InlineData("Bert abstains from 2020-06", "")]
    [InlineData("Bert opposes Carl from 2020-06", "")]
    [InlineData("Bert supports Anna from 2020-06", "")]
    [InlineData("Bert allies with Anna from 2020-06", "")]
    [InlineData("Fay supports Carl from 2021-01", "the feud (from January 2021)")]
    [InlineData("Bert allies with Carl from 2020-10", "the pact (from October 2020); the feud (from October 2020)")]
    [InlineData("Dora opposes Anna from 2021-01", "")]
    [InlineData("Dora opposes Anna from 2021-01; Emil opposes Bert from 2021-01", "")]
    [InlineData("Dora opposes Anna from 2021-01; Emil opposes Anna from 2021-01", "the feud (from January 2021)")]
    [InlineData("Dora supports Carl from 2021-01; Emil supports Carl from 2021-01", "")]
    public void A_change_names_the_episodes_that_give_way(string change, string ended) =>
        Assert.Equal(ended is "" ? "" : $"With this change, the simulation no longer takes as given: {ended}.", Changed(change).InWords);

    [Theory]
    [InlineData(
        "2020-09-01",
        "Fay opposes Carl from 2020-02 until 2020-04",
        "Anna allies with Bert against Carl from 2020-06 until 2020-08"
    )]
    [InlineData("2020-03-01", "Fay opposes Carl in 2020-02")]
    public void Recorded_deeds_hold_until_the_month_of_the_change_and_other_deeds_stay(string day, params string[] kept)
    {
        var scenario = Changed($"strike A1 from {day}").Scenario;

        Assert.Equal([.. kept, "Emil opposes Carl from 2022-01"], scenario.Deeds.Select(deed => deed.Describe(scenario)));
    }

    [Theory]
    [InlineData("Dora dies on 2021-05-01", false)]
    [InlineData("the new seat happens 2 months later", true)]
    public void The_event_of_an_ended_episode_is_left_out_unless_the_change_has_moved_it(string change, bool stays)
    {
        var events = Changed(change).Scenario.Events.Select(e => e.Name).ToList();

        Assert.Equal((true, stays), (events.Contains("the illness"), events.Contains("the new seat")));
    }

    [Theory]
    [InlineData("{depends on: [Bord]}", "Board")]
    [InlineData("{dedes: [Anna opposes Carl from 2020-06]}", "deeds")]
    public void A_misspelt_word_in_an_episode_is_an_error_with_the_right_one(string episode, string meant)
    {
        var read = Reading.Text(TextWith($"recorded start:\n  the pact: {episode}"));

        var error = Assert.Single(read.Diagnostics, said => said.Severity == Severity.Error);
        Assert.Contains($"\"{meant}\"", error.Repair, StringComparison.Ordinal);
    }

    private static string TextWith(string start) =>
        Guild
            .Text("Members elect Board by majority", people: $"{Guild.People}; Emil: {{}}; Fay: {{}}", more: start)
            .Replace("  1: ", "  A1: ", StringComparison.Ordinal);

    private ChangedStart Changed(string change) => new(_filed, new AmendmentReader(_filed, StandardLexicon.Instance, new()).Read(change)!);
}
