namespace Apparat.Vocabulary;

/// <summary>A person falls ill: they keep their seats but cannot vote or act.</summary>
[Sentence("{person} falls ill", Example = "Anna falls ill")]
public sealed record FallsIll(PersonId Person) : Happening, IStandingChange
{
    /// <inheritdoc/>
    public override void Happen(WorldView now, WorldEdit edit)
    {
        if (now.StandingOf(Person) == Standing.Member)
            edit.Stand(Person, Standing.Incapacitated);
    }
}
