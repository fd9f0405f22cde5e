namespace Apparat.Simulation;

/// <summary>What accepting an offer to resign does: it empties the seat, and costs its holder what is at stake.</summary>
internal sealed record Resignation : Power
{
    public Seat Seat { get; set; }
    public PersonId Who { get; set; }
    public double Stake { get; set; }

    public override OrganId Holder => Seat.Organ;
    public override ImmutableArray<Reference> References => [];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose: null, Wording, CarryOut)];

    private Phrase Wording(Situation now, in Move move) => $"to accept the resignation of {move.Target} {Seat.Organ:from}";

    private void CarryOut(in Move move, WorldEdit edit)
    {
        edit.Reprove(Who, Stake, 0);
        edit.Vacate(Seat);
    }
}
