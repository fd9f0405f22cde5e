namespace Apparat.Studies;

/// <summary>Power as credit shared among all who could each have stopped a coalition.</summary>
internal sealed record Johnston()
    : CensusIndex(
        "johnston",
        "Johnston",
        "Johnston",
        "Each coalition that one member could break gives a point, shared by all members who could break it; as a part of the total.",
        "Johnston 1978"
    )
{
    public override ImmutableArray<Fraction> Of(CoalitionCensus census, ImmutableArray<int> counts) =>
        Share(
            [
                .. census.SharedWith.Select(shared =>
                    shared.Select((ways, critical) => critical == 0 ? default : new Fraction(ways, critical)).Aggregate((a, b) => a + b)
                ),
            ],
            counts
        );
}
