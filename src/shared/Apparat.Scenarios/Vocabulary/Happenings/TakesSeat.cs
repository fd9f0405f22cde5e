namespace Apparat.Vocabulary;

/// <summary>
/// A person takes an office or a seat, whatever the rules say. If no seat is vacant, a member without a name makes room, or else the
/// longest-serving one. A new office-holder who needs a seat in the office's body takes the predecessor's if none is vacant. A newcomer to a
/// closed body also gets a seat in its pool.
/// </summary>
[Sentence("{person} takes a seat in {organ}", Example = "Anna takes a seat in Board")]
[Sentence("{person} becomes|joins {organ}")]
internal sealed record TakesSeat(PersonId Person, OrganId Organ) : Happening
{
    public override FactKind Kind => FactKind.Recorded;

    public override OrganId? Fills => Organ;

    public override void Happen(WorldView now, WorldEdit edit) => edit.Install(Person, Organ);
}
