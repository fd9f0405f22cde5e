namespace Apparat.Studies;

/// <summary>Power as an expected share of a prize: how often one is pivotal.</summary>
internal sealed record ShapleyShubik()
    : SwingIndex(
        "shapley_shubik",
        "Shapley-Shubik",
        "Shapley",
        "How often a voter turns a losing coalition into a winning one if all join in random order. All values add up to 1.",
        "Shapley and Shubik 1954"
    )
{
    public override ImmutableArray<T> Of<T>(Swings<T> swings, ImmutableArray<int> counts) => swings.Pivotal;
}
