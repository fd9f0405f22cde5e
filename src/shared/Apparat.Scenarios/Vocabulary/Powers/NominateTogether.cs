namespace Apparat.Vocabulary;

/// <summary>Members who act together can nominate candidates without the person who draws up the slate.</summary>
[Sentence(
    "{together} together nominates/nominate for {target}",
    Takes = [typeof(Deadline)],
    Unplayed = "in the model, all eligible people can be candidates, and only the maker of a slate chooses among them",
    Wording = "{together} acting together may nominate for {target}",
    Example = "25 Members together nominate for Board, 30 days before Annual Meeting"
)]
internal sealed record NominateTogether(Portion Together, OrganId Target) : Power
{
    public override OrganId Holder => Together.Of;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.Parts(Target).Select(p => this with { Target = p });

    public override ImmutableArray<Reference> References => [new("open nominations"), new("no nominations by members")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Together.Of, Target, Hold.List, Share, Decides: false),
            new NominationNorm(Together.Of, Target, Together.Quantity, NamesASeat: null, TailOf<Deadline>()?.Days),
        ];
}
