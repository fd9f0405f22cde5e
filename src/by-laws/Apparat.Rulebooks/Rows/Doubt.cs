namespace Apparat.Rulebooks;

/// <summary>What a point of a review rests on and no row of a rulebook says, such as whether a suspended member loses their vote. Only a person can settle it.</summary>
internal sealed record Doubt : Row
{
    /// <param name="chance">The chance that the point holds in spite of it.</param>
    public Doubt(double chance = PastUnweighed)
        : base(RuleKey.None) => Chance = chance;

    public override double ChanceToHold => IsSure ? 1 : Chance;
}
