namespace Apparat.Studies;

/// <summary>Power as membership in minimal winning coalitions, whose prize is a public good.</summary>
internal sealed record HollerPackel()
    : CensusIndex(
        "holler_packel_pgi",
        "Holler-Packel (public good)",
        "Holler-P.",
        "How often a voter belongs to a minimal winning coalition, as a part of the total. A voter with more votes can get less.",
        "Holler and Packel 1983"
    )
{
    public override ImmutableArray<Fraction> Of(CoalitionCensus census, ImmutableArray<int> counts) =>
        Share([.. census.MinimalWith.Select(with => Fraction.Of(SwingCounts.Sum(with)))], counts);
}
