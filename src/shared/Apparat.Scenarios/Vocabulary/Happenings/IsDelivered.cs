namespace Apparat.Vocabulary;

/// <summary>A document is given to the people who keep it.</summary>
[Sentence("{document} is delivered to {organ}", Example = "the Letter is delivered to Secretariat")]
internal sealed record IsDelivered(DocumentId Document, OrganId Organ) : Happening
{
    public override void Happen(WorldView now, WorldEdit edit) => edit.Tell(Document, Organ);
}
