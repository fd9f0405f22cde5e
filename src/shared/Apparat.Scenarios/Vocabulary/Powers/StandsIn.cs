namespace Apparat.Vocabulary;

/// <summary>Uses the powers of an office while it is vacant or its holder cannot act.</summary>
[Sentence(
    "{deputy} stands/stand in for {office}",
    Wording = "{deputy} shall act in the absence of {office}",
    Example = "Executive stands in for Chair"
)]
internal sealed record StandsIn(OrganId Deputy, OrganId Office) : Power
{
    public override OrganId Holder => Deputy;

    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyActs(Deputy) ?? now.NothingToDo(Office);

    public override ImmutableArray<Reference> References => [new("nobody acts until the holder returns"), new("the seat is filled again")];

    public override IEnumerable<IEffect> Effects() => [new DeputyFor(Office)];
}
