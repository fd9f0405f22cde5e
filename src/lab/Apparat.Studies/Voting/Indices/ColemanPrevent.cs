namespace Apparat.Studies;

/// <summary>Power to block: how often one's no stops what would pass.</summary>
internal sealed record ColemanPrevent()
    : SwingIndex(
        "coleman_prevent",
        "Coleman, to prevent",
        "prevent",
        "When a proposal passes: how often this voter's no would have stopped it. 1 means a veto.",
        "Coleman 1971"
    )
{
    public override ImmutableArray<T> Of<T>(Swings<T> swings, ImmutableArray<int> counts) =>
        [.. swings.Decisive.Select(d => d / (swings.Passage * T.Of(2)))];
}
