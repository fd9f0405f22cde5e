namespace Apparat.Vocabulary;

/// <summary>A person who was ill can act again.</summary>
[Sentence("{person} returns", Example = "Anna returns")]
internal sealed record Returns(PersonId Person) : Happening, IStandingChange
{
    public override void Happen(WorldView now, WorldEdit edit)
    {
        if (now.StandingOf(Person) == Standing.Incapacitated)
            edit.Stand(Person, Standing.Member);
    }
}
