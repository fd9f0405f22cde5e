namespace Apparat.Studies;

/// <summary>Power as decisiveness: how often one's own vote decides.</summary>
internal sealed record BanzhafAbsolute()
    : SwingIndex(
        "banzhaf_absolute",
        "Banzhaf, absolute",
        "Banzhaf",
        "How often one vote decides the result if all others vote at random.",
        "Penrose 1946; Banzhaf 1965"
    )
{
    public override ImmutableArray<T> Of<T>(Swings<T> swings, ImmutableArray<int> counts) => swings.Decisive;
}
