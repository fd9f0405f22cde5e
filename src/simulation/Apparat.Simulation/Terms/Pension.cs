namespace Apparat.Simulation;

/// <summary>What a motion to pension somebody off does: they leave every body.</summary>
internal sealed record Pension(ImmutableArray<Organ> Organs) : Power
{
    public override OrganId Holder => Organs[0].Id;
    public override ImmutableArray<Reference> References => [];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose: null, Wording, CarryOut)];

    private static Phrase Wording(Situation now, in Move move) => $"to pension off {move.Target}";

    private void CarryOut(in Move move, WorldEdit edit)
    {
        foreach (var organ in Organs)
        {
            if (organ.Joins.IsEmpty && PersonId.Find(edit.Now.Holders(organ.Id), move.Target) is >= 0 and var seat)
                edit.Vacate(new Seat(organ.Id, seat));
        }
    }
}
