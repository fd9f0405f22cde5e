namespace Apparat.Studies;

/// <summary>Shapley-Shubik power when factions keep together.</summary>
internal sealed record OwenValue()
    : UnionIndex(
        "owen",
        "Owen",
        "Owen",
        "Shapley-Shubik power if the members of each faction join one after another. All values add up to 1.",
        "Owen 1977"
    )
{
    public override Fraction Weight(int unions, int others, int members, int own) =>
        new Fraction(1, unions * Binomials.Row(unions - 1)[others]) * new Fraction(1, members * Binomials.Row(members - 1)[own]);
}
