using static Apparat.Tests.HandMadeWorlds;

namespace Apparat.Tests;

/// <summary>A few histories that all went one way leave open what others would do: no interval is as narrow as its number.</summary>
public sealed class FewRunsFacts
{
    [Fact]
    public void What_a_modelling_choice_changes_is_not_known_from_a_few_equal_histories()
    {
        var choice = new ModellingChoice("a choice", "0", "1", new SetParameter("nothing", new Fixed(1)));
        var answer = Answer(new RobustnessStudy(Scenario(), [choice], seed: 3, runs: 5), (_, _, who) => who == A, out _);

        LeavesOpen(answer.Choices[0].OfficeChange);
    }

    [Fact]
    public void A_factors_share_is_not_known_from_a_few_equal_histories()
    {
        Factor[] factors = [Factor("one", FactorKind.Rules), Factor("two", FactorKind.People)];
        var shares = Answer(new OwenShares(Scenario(factors), AWins, [.. factors], seed: 3, runs: 5), (_, _, who) => who == A, out _);

        Assert.All(shares.Factors, f => LeavesOpen(f.Value));
    }

    private static void LeavesOpen(Estimate nothing)
    {
        Assert.Equal(0, nothing.Value);
        Assert.InRange(nothing.Low, -1, -0.1);
        Assert.InRange(nothing.High, 0.1, 1);
    }
}
