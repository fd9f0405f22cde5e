namespace Apparat.Vocabulary;

/// <summary>A person gives up an office or a seat, if they still hold it. The rules decide who follows.</summary>
[Sentence("{person} leaves {organ}", Example = "Anna leaves Board")]
[Sentence("{person} resigns|retires from|as {organ}")]
internal sealed record LeavesSeat(PersonId Person, OrganId Organ) : Happening
{
    public override FactKind Kind => FactKind.Recorded;

    public override void Happen(WorldView now, WorldEdit edit) => edit.Unseat(Person, Organ);
}
