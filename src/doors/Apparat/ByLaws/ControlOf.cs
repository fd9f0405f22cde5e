namespace Apparat;

/// <summary>Who controls whom by the votes they hold in one another.</summary>
internal static class ControlOf
{
    /// <summary>The relation at every threshold.</summary>
    /// <exception cref="ArgumentException">The charter has no held votes, or more than all votes of a body are given away.</exception>
    public static ControlRelation Votes(Scenario scenario)
    {
        var holdings = VoteHoldings.Of(scenario.Charter);
        if (holdings.Bodies.IsEmpty)
            throw new ArgumentException(
                "No clause says who holds votes. Write, for example: \"Family Trust holds 30% of the votes of Holding Company\".",
                nameof(scenario)
            );
        return ControlRelation.Of(holdings);
    }

    /// <summary>Who chooses the governing body, and how it can be taken; null for a scenario of held votes.</summary>
    /// <exception cref="ArgumentException">It has neither.</exception>
    internal static ControlAnswer? Seats(Scenario scenario, CancellationToken cancel)
    {
        if (!VoteHoldings.Of(scenario.Charter).Bodies.IsEmpty)
            return null;
        var chain = ScenarioChain.Of(scenario, Lint.Context(scenario))
            ?? throw new ArgumentException(
                "No clause says who chooses the governing body, or who holds votes. Write, for example: \"Members elect Board\", or \"Family Trust holds 30% of the votes of Holding Company\".",
                nameof(scenario)
            );
        return ScenarioControl.Of(chain, Lint.Run(scenario, cancel), scenario.Charter);
    }
}
