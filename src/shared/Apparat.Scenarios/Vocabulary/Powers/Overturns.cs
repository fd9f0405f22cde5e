namespace Apparat.Vocabulary;

/// <summary>
/// Voters can cancel a decision of another body (referendum). In the model, they vote before a motion takes effect; a petition is signed by
/// those who are against the motion. Elections and appointments are not put to them.
/// </summary>
[Sentence(
    "{voters} overturns/overturn [the] decisions of {body}",
    Takes = [typeof(Threshold), typeof(Petition), typeof(OwnQuorum)],
    Wording = "{voters} may overturn any decision of {body}",
    Example = "Members overturn decisions of Board by majority, on petition of 10% of Members"
)]
internal sealed record Overturns(OrganId Voters, OrganId Body) : Power
{
    public override OrganId Holder => Voters;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoMotions(Body);

    public override ImmutableArray<Reference> References => [new("decisions stand"), new("the vote is only advice")];

    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Voters, Body, Hold.Review, Share, Decides: false), new ReferendumNorm(Voters, Body)];
}
