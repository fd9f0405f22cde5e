using System.Numerics;

namespace Apparat.Studies;

/// <summary>Banzhaf power when factions keep together.</summary>
internal sealed record BanzhafOwen()
    : UnionIndex(
        "banzhaf_owen",
        "Banzhaf-Owen",
        "Banzhaf-Owen",
        "How often one vote decides if every other faction votes together at random, and members of the same faction vote one by one.",
        "Owen 1981"
    )
{
    public override Fraction Weight(int unions, int others, int members, int own) => new(1, BigInteger.One << (unions + members - 2));
}
