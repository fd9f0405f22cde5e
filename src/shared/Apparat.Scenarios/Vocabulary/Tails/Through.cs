namespace Apparat.Vocabulary;

/// <summary>Lower officials fill the seats: each of them chooses people for their own area, who are then loyal to them.</summary>
[Sentence("through {tier}", Wording = "on the nomination of the responsible member of {tier}", Example = "through District Leaders")]
internal sealed record Through(OrganId Tier) : Tail
{
    public override ImmutableArray<Reference> References =>
        [new("who fills them chooses himself"), new("lot among the eligible", new ByLot([]))];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        [
            .. head is SelectionRule selection ? selection.Fills.Select(t => new Influence(Tier, t, Hold.List, Share, Decides: true)) : [],
            new ChoiceIfFollowed(this, new ChoiceByEachMember(Tier)),
        ];
}
