namespace Apparat.Vocabulary;

/// <summary>Controls access to a person who cannot act. Loyalty to that person gradually passes to the one who speaks for them.</summary>
[Sentence(
    "{office} keeps/keep the door of {person}",
    Wording = "{office} shall be responsible for access to {person}",
    Example = "Secretariat keeps the door of Anna"
)]
internal sealed record KeepsTheDoor(OrganId Office, PersonId Person) : Power
{
    /// <summary>Part of the loyalty to the person that passes to the gatekeeper in a month; at 0 none.</summary>
    public Parameter Rate { get; init; } =
        new(
            "access",
            new LogNormal(0.05, 0.7),
            "per month",
            "how fast loyalty to a person who cannot act passes to the one who controls access to them",
            "weakly informed"
        )
        {
            Accrues = Accrual.Share,
        };

    public override OrganId Holder => Office;

    public override ImmutableArray<Reference> References => [new("everyone has access"), new("nobody speaks for that person")];

    public override IEnumerable<IEffect> Effects() =>
        [new DoorKeeping(Person, Rate), new IdleWhen(now => now[Rate] <= 0), new RoutineWork(Work, IsSlow: true)];

    private void Work(Routine routine) => routine.Shield(Office, Person, routine.Now[Rate]);
}
