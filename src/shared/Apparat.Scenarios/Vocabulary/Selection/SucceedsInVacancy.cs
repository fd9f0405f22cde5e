namespace Apparat.Vocabulary;

/// <summary>The holder of one office moves up to another if it falls vacant during a term, and leaves the old office.</summary>
[Sentence(
    "{heir} succeeds/succeed {office} in a vacancy",
    Wording = "{heir} shall succeed {office} in a vacancy",
    Example = "Deputy succeeds Chair in a vacancy"
)]
internal sealed record SucceedsInVacancy(OrganId Heir, OrganId Office) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Office];

    public override bool OnlyVacancies => true;

    public override OrganId? InLineFrom => Heir;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Heir) ?? now.NoSeats(Office);

    public override ImmutableArray<Reference> References =>
        [new("empty till the next election"), new("lot among the eligible", new ByLot([Office]))];

    public override IEnumerable<IEffect> Effects() =>
        [new SuccessionNorm(Heir, Office), new ChoiceBySeniority(Heir), new SeatGivenUp([Office], (_, _, _) => Heir)];
}
