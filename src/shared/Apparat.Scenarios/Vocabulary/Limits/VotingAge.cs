namespace Apparat.Vocabulary;

/// <summary>Members can vote only from a certain age. Under "count", give the number of those who are old enough.</summary>
[Sentence(
    "{members} votes/vote from the age of {years}",
    Unplayed = "in the model, every member is old enough to vote",
    Wording = "{members} may vote from the age of {years}",
    Example = "Members vote from the age of 16"
)]
internal sealed record VotingAge(OrganId Members, int Years) : Limit
{
    public override IEnumerable<(string Matter, OrganId? About)> Matters => [(nameof(VotingAge), Members)];

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("members of any age vote"), new("only adults vote")];
}
