namespace Apparat.Vocabulary;

/// <summary>
/// A faction leader who holds an office, and is chosen for a second title, passes that to their highest client who may take it. Without such a
/// client it goes to the friendliest person. Whether a leader does so is drawn once, by how often the clause is followed.
/// </summary>
[Sentence(
    "{office} leaves/leave {title} to a client",
    Wording = "{office} shall leave {title} to a client",
    Example = "Secretary leaves Chair to a client"
)]
internal sealed record LeavesTitle(OrganId Office, OrganId Title) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Office) ?? now.NoSeats(Title);

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("one person may hold both"), new("the title stays with its holder")];

    public override IEnumerable<IEffect> Effects() => [new TitleForClient(Office, Title)];
}
