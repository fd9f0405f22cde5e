namespace Apparat.Vocabulary;

/// <summary>Seats are filled from a slate, a list of candidates that someone draws up.</summary>
[Sentence("from the slate of {maker}", Wording = "from a list presented by {maker}", Example = "from the slate of Secretariat")]
internal sealed record Slate(OrganId Maker) : Tail
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyActs(Maker);

    public override ImmutableArray<Reference> References => [new("open nominations"), new("lot among those nominated", new ByLot([]))];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        [
            .. head is SelectionRule selection
                ? selection.Fills.Select(t => new Influence(Maker, t, Hold.List, Share, Decides: head.TailOf<Nominations>() is null))
                : [],
            new ChoiceIfFollowed(this, new ChoiceByHead(Maker)),
        ];
}
