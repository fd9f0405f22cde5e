namespace Apparat.Studies;

/// <summary>Absolute Banzhaf power as a share of everyone's.</summary>
internal sealed record BanzhafNormalised()
    : SwingIndex(
        "banzhaf_normalised",
        "Banzhaf, normalised",
        "Banzhaf share",
        "Banzhaf power as a part of the total, to compare with the part of the votes. This is not a probability.",
        "Banzhaf 1965"
    )
{
    public override ImmutableArray<T> Of<T>(Swings<T> swings, ImmutableArray<int> counts) =>
        [.. swings.Decisive.Select(d => d / swings.Decisive.Zip(counts, (e, c) => e * T.Of(c)).Aggregate((a, b) => a + b))];
}
