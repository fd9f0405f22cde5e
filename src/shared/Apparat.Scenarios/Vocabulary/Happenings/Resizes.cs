namespace Apparat.Vocabulary;

/// <summary>The number of seats of a body changes.</summary>
[Sentence("{organ} has {seats} seats", Example = "Council has 40 seats")]
internal sealed record Resizes(OrganId Organ, int Seats) : Happening, ISizeChange
{
    public override FactKind Kind => FactKind.Recorded;

    public override void Happen(WorldView now, WorldEdit edit) => edit.Resize(Organ, Seats);
}
