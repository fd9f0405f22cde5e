namespace Apparat.Vocabulary;

/// <summary>
/// A person is taken out of politics for good. The simulation has no prison, so it counts them as dead. Those whom the scenario's
/// loyalties tie to them are expelled, unless they are faction leaders themselves.
/// </summary>
[Sentence("{person} is arrested", Example = "Anna is arrested")]
internal sealed record IsArrested(PersonId Person) : Happening, IStandingChange
{
    bool IStandingChange.IsDeath => true;

    bool IStandingChange.IsArrest => true;

    public override void Happen(WorldView now, WorldEdit edit)
    {
        if (!now.IsAlive(Person))
            return;
        edit.Stand(Person, Standing.Dead);
        foreach (var follower in now.OldFollowers(Person))
        {
            if (now.IsAlive(follower))
                edit.Stand(follower, Standing.Expelled);
        }
    }
}
