namespace Apparat.Studies;

/// <summary>Power to bring about: how often one's yes carries what would fail.</summary>
internal sealed record ColemanInitiate()
    : SwingIndex(
        "coleman_initiate",
        "Coleman, to initiate",
        "initiate",
        "When a proposal fails: how often this voter's yes would have passed it.",
        "Coleman 1971"
    )
{
    public override ImmutableArray<T> Of<T>(Swings<T> swings, ImmutableArray<int> counts) =>
        [.. swings.Decisive.Select(d => d / ((T.Of(1) - swings.Passage) * T.Of(2)))];
}
