using System.Numerics;

namespace Apparat.Studies;

/// <summary>The number of coalitions in which one is critical.</summary>
internal sealed record BanzhafRaw()
    : SwingIndex(
        "banzhaf_raw_swings",
        "Banzhaf, raw",
        "swings",
        "Number of coalitions that win with this voter and lose without them.",
        "Banzhaf 1965"
    )
{
    public override ImmutableArray<T> Of<T>(Swings<T> swings, ImmutableArray<int> counts) =>
        [.. swings.Decisive.Select(d => d * T.Of(BigInteger.One << (swings.Players - 1)))];
}
