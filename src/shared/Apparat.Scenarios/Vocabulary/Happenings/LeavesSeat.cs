namespace Apparat.Vocabulary;

/// <summary>A person gives up an office or a seat, if they still hold it. The rules decide who follows.</summary>
[Sentence("{person} leaves {organ}", Example = "Anna leaves Board")]
[Sentence("{person} resigns|retires from|as {organ}")]
public sealed record LeavesSeat(PersonId Person, OrganId Organ) : Happening
{
    /// <inheritdoc/>
    public override FactKind Kind => FactKind.Recorded;

    /// <inheritdoc/>
    public override void Happen(WorldView now, WorldEdit edit) => edit.Unseat(Person, Organ);
}
