namespace Apparat.Vocabulary;

/// <summary>People who lose their seat in a body lose some other posts at once, even if they win the seat back.</summary>
[Sentence(
    "those who leave {body} also leave {posts}",
    Wording = "those who leave {body} shall also leave {posts}",
    Example = "those who leave Board also leave Council"
)]
internal sealed record LostTogether(OrganId Body, ImmutableArray<OrganId> Posts) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats([Body]) ?? now.NoSeats(Posts);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Posts = bodies.Parts(Posts) }];

    public override ImmutableArray<Reference> References => [new("the posts are kept"), new("stays to the end of the term")];

    public override IEnumerable<IEffect> Effects() => [new DependentPosts(Body, Posts)];
}
