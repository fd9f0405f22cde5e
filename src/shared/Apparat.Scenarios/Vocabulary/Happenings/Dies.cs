namespace Apparat.Vocabulary;

/// <summary>A person dies. Their seats fall vacant and their supporters look for another faction leader.</summary>
[Sentence("{person} dies", Example = "Anna dies")]
internal sealed record Dies(PersonId Person) : Happening, IStandingChange
{
    bool IStandingChange.IsDeath => true;

    public override void Happen(WorldView now, WorldEdit edit) => edit.Stand(Person, Standing.Dead);
}
