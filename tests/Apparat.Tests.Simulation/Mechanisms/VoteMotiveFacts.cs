using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>The motives that explain a vote are the numbers that decided it.</summary>
public sealed class VoteMotiveFacts
{
    private const string Flagship = "history/bolshevik-party";

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData(Flagship)]
    [InlineData(Flagship, "Zinoviev opposes Stalin", "Kamenev abstains", "Molotov votes for Trotsky")]
    [InlineData("history/cpsu-1953")]
    [InlineData("governance/trade-union")]
    [InlineData("governance/self-perpetuating-board")]
    public void The_motives_add_up_to_the_vote_and_asking_changes_nothing(string name, params string[] changes)
    {
        var (scenario, votes) = (ScenarioFile.Amended(ScenarioFile.Load(name), changes, []), 0);
        foreach (var run in Enumerable.Range(0, 8))
        {
            var (plain, asked) = (Histories.Tell(scenario, 5, run), Histories.TellWithMotives(scenario, 5, run));

            Assert.Equal(plain.Fingerprint, asked.Fingerprint);
            Assert.Equal(plain.Entries.ToList(), asked.Entries.ToList());
            Assert.Empty(plain.Entries.SelectMany(entry => entry.Roll?.Motives ?? []));
            foreach (var roll in asked.Entries.Select(entry => entry.Roll).OfType<Roll>())
            {
                foreach (var line in roll.Lines.Where(line => line.Voter.Index < scenario.Cast.People.Length && line.Yes + line.No == 1))
                {
                    var vote = roll.Motives.Single(weighed => weighed.Voter == line.Voter);
                    var chance = 1 / (1 + Math.Exp(-vote.Motives.Sum(motive => motive.LogOdds)));

                    Assert.Equal(vote.ChanceOfYes, chance, tolerance: 1e-9);
                    Assert.Equal(line.Yes == 1, vote.Draw < chance);
                    votes++;
                }
            }
        }

        Assert.InRange(votes, 10, int.MaxValue);
    }

    [Fact]
    public void The_words_name_the_strongest_motive_and_admit_luck()
    {
        var trace = Histories.TellWithMotives(ScenarioFile.Load(Flagship), 1922, 3);
        var votes = trace.Scenario.Cast.People.SelectMany(person => VoteExplanation.Of(trace, person.Id)).ToList();
        var unlikely = votes.FindAll(vote => (double)vote.ToJson()["chance_of_yes"]! > 0.5 != vote.IsYes);

        Assert.NotEmpty(unlikely);
        Assert.All(unlikely, vote => Assert.Contains("Luck had a part", vote.Text, StringComparison.Ordinal));
        Assert.All(votes, vote => Assert.Contains(StrongestOf(vote) ?? "No motive weighed", vote.Text, StringComparison.Ordinal));

        static string? StrongestOf(VoteExplanation vote) => (string?)vote.ToJson()["motives"]!.AsArray().FirstOrDefault()?["reason"];
    }

    [Fact]
    public void Every_shipped_motive_has_words_of_its_own() =>
        Assert.All(typeof(Loyalties).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Motive))), type =>
            Assert.Equal(type, type.GetMethod(nameof(Motive.Reason))!.DeclaringType)
        );
}
