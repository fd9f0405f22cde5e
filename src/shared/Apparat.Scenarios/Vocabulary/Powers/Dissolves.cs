namespace Apparat.Vocabulary;

/// <summary>Can end the organisation.</summary>
[Sentence(
    "{body} dissolves/dissolve the organisation|organization|association|company|corporation|society|club",
    Takes = [typeof(Threshold), typeof(Successive), typeof(Consent), typeof(Petition), typeof(Secret), typeof(Notice), typeof(OwnQuorum)],
    Unplayed = "in the model, people compete for seats, and nobody gains one by ending the organisation",
    Wording = "{body} may dissolve the organisation",
    Example = "Members dissolve the organisation by three quarters, with a quorum of half"
)]
internal sealed record Dissolves(OrganId Body) : Power
{
    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("only as the law provides"), new("one meeting, by simple majority")];

    public override IEnumerable<IEffect> Effects() =>
        [new DissolutionNorm(Body, By(Body).Majority, TailOf<Successive>()?.Meetings ?? 1, TailOf<Consent>()?.Body)];
}
