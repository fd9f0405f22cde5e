namespace Apparat.Studies;

internal static class WinningRulePlayerRemapping
{
    /// <summary>The same rule for other players, each with the weight of the player at its place of origin.</summary>
    public static Winning For(this Winning wins, int[] origin) =>
        wins switch
        {
            QuotaRule rule => rule with { Weights = [.. origin.Select(i => rule.Weights[i])] },
            SomeOf some => some with { Parts = [.. some.Parts.Select(part => part.For(origin))] },
        };
}
