namespace Apparat.Vocabulary;

/// <summary>
/// The holder of one office moves up to another without a vote, as a chair-elect does: when the term ends, or earlier if the office falls
/// vacant. They leave the old office.
/// </summary>
[Sentence("{heir} succeeds/succeed {office}", Wording = "{heir} shall succeed {office}", Example = "Deputy succeeds Chair")]
internal sealed record Succeeds(OrganId Heir, OrganId Office) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Office];

    public override OrganId? InLineFrom => Heir;

    public override ImmutableArray<Reference> References => [new("seats stay empty"), new("lot among the eligible", new ByLot([Office]))];

    public override IEnumerable<IEffect> Effects() =>
        [new SuccessionNorm(Heir, Office), new ChoiceBySeniority(Heir), new SeatGivenUp([Office], (_, _, _) => Heir)];
}
