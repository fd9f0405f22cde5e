using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>The confirmed wait of new members in the scenario that is drafted from the rules.</summary>
public sealed class WaitingPeriodFacts
{
    private const string Rules = """
        1. The Society is run by a Board of seven directors.
        2. The members elect the directors for two years.
        3. The Board admits new members.
        """;

    [Theory]
    [InlineData("Newcomers have a voice, and the rest comes after six months.", "6 months", 180)]
    [InlineData("Members may vote after they have been members for 30 days.", "30 days", 30)]
    [InlineData("Members may vote after they have been members for 30 days, or 90 days if they are new to the town.", "90 days", 90)]
    public void It_stands_there_once(string clause, string wait, int days)
    {
        var byLaws = TypedRules.Open($"{Rules}\n4. {clause}").Confirm($"members wait={wait}@4");

        var waits = byLaws.Draft.Scenario.Charter.Clauses.SelectMany(one => one.Rules).OfType<WaitingPeriod>();

        Assert.Equal(days, Assert.Single(waits).Wait.Days);
    }
}
