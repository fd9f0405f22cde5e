namespace Apparat.Studies;

/// <summary>Power as an equal part of minimal winning coalitions.</summary>
internal sealed record DeeganPackel()
    : CensusIndex(
        "deegan_packel",
        "Deegan-Packel",
        "Deegan-P.",
        "A voter's part of the prize if every minimal winning coalition is equally likely and shares equally. A voter with more votes can get less.",
        "Deegan and Packel 1978"
    )
{
    public override ImmutableArray<Fraction> Of(CoalitionCensus census, ImmutableArray<int> counts)
    {
        var all = SwingCounts.Sum(census.Minimal);
        return
        [
            .. census.MinimalWith.Select(with =>
                with.Select((ways, size) => size == 0 ? default : new Fraction(ways, all * size)).Aggregate((a, b) => a + b)
            ),
        ];
    }
}
