namespace Apparat.Vocabulary;

/// <summary>A person goes over to one side of an issue, and is as far from its middle as before. Nobody else moves.</summary>
[Sentence("the view of {person} on {issue} turns {direction}", Example = "the view of Anna on Market or plan turns up")]
internal sealed record ChangesMind(PersonId Person, IssueId Issue, ShiftDirection Direction) : Happening
{
    public override PersonId Actor => Person;

    public override void Happen(WorldView now, WorldEdit edit) => edit.TurnView(Person, Issue, Direction == ShiftDirection.Up);
}
