namespace Apparat.Vocabulary;

/// <summary>A person falls ill: they keep their seats but cannot vote or act.</summary>
[Sentence("{person} falls ill", Example = "Anna falls ill")]
internal sealed record FallsIll(PersonId Person) : Happening, IStandingChange
{
    public override void Happen(WorldView now, WorldEdit edit)
    {
        if (now.StandingOf(Person) == Standing.Member)
            edit.Stand(Person, Standing.Incapacitated);
    }
}
