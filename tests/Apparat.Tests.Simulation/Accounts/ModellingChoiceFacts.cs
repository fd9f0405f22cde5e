namespace Apparat.Tests;

/// <summary>Choices of the model that could have been made otherwise.</summary>
[Trait("Speed", "Slow")]
public sealed class ModellingChoiceFacts
{
    /// <summary>Whether a change shows in one of the first eight runs. One that turns only a rare, close vote gets 200.</summary>
    internal static bool ChangesSomeRun(Scenario scenario, Amendment change, bool isRare = false)
    {
        var bare = scenario with { Measures = [], Outcomes = [] };
        var changed = change.Apply(bare);
        return Enumerable
            .Range(0, isRare ? 200 : 8)
            .Any(run => Histories.Tell(bare, 5, run).Fingerprint != Histories.Tell(changed, 5, run).Fingerprint);
    }

    [Fact]
    public void Every_choice_has_an_alternative_that_the_flagship_can_play_and_that_changes_histories()
    {
        var scenario = ScenarioFile.Load("history/bolshevik-party");
        var choices = ModellingChoices.Of(scenario);

        Assert.Empty(ModellingChoices.All.Select(c => c.Name).Except(choices.Select(c => c.Name)));
        Assert.All(choices, c =>
            Assert.True(
                ChangesSomeRun(scenario, c.Change, isRare: c.Name == "how dislike of a policy grows"),
                $"{c.Name}: {c.Alternative} changes nothing"
            )
        );
    }

    [Fact]
    public void A_choice_that_a_scenario_does_not_make_is_left_out()
    {
        var small = SmallParty.With() with { Motives = [] };

        var named = ModellingChoices.Of(small).Select(c => c.Name).ToList();
        Assert.DoesNotContain("reach of a side", named);
        Assert.Contains("candidates for a seat", named);
    }

    [Fact]
    public async Task The_change_of_what_the_office_did_is_the_difference_of_the_two_differences()
    {
        var scenario = SmallParty.With(set: ("nu", 1));
        var answer = await ModellingChoices.Run(scenario, 4, 40, null, ModellingChoices.All);

        Assert.True(answer.IsComplete);
        Assert.Equal(40, answer.Runs);
        foreach (var c in answer.Choices)
        {
            Assert.Equal(c.Office.Value - answer.Standard.Change.Value, c.OfficeChange.Value, 12);
            Assert.Equal(answer.Standard.First.Value, c.Headline.Second.Value, 12);
        }
        Assert.Equal(
            answer.Choices.Select(c => Math.Abs(c.OfficeChange.Value)).OrderDescending(),
            answer.Choices.Select(c => Math.Abs(c.OfficeChange.Value))
        );
    }

    [Fact]
    public async Task Each_channel_of_a_clause_is_shown_apart()
    {
        var scenario = SmallParty.With(set: ("nu", 1));
        var answer = await ModellingChoices.Run(scenario, 4, 20, ["S5"], ModellingChoices.Channels);

        Assert.Equal(["career", "fear", "gratitude"], answer.Choices.Select(c => c.Choice.Name).Order());
        Assert.Contains("S5", answer.Standard.SecondWorld, StringComparison.Ordinal);
    }
}
