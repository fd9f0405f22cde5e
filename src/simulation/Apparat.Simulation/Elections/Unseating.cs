namespace Apparat.Simulation;

/// <summary>What refusing to confirm someone in a seat does: it empties the seat. No charter says it; elections imply it.</summary>
internal sealed record Unseating : Power
{
    public Seat Seat { get; set; }

    public override OrganId Holder => Seat.Organ;
    public override ImmutableArray<Reference> References => [];

    // Electors must decide on everyone who sits, so speaking against a person and losing does not count as a failed challenge.
    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose: null, Wording, CarryOut), new RegularItem()];

    private Phrase Wording(Situation now, in Move move) => $"not to re-elect {move.Target} {Seat.Organ:to}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Vacate(Seat);
}
