namespace Apparat.Vocabulary;

/// <summary>
/// Nominates candidates. This gives full control only if there is no other way to be nominated and there are only as many candidates as seats.
/// </summary>
[Sentence(
    "{maker} nominates/nominate for {target}",
    Takes = [typeof(Deadline), typeof(Threshold), typeof(Secret)],
    Unplayed = "in the model, all eligible people can be candidates, and only the maker of a slate chooses among them",
    Wording = "{maker} shall nominate [at least {least} candidate/candidates for each seat] for {target}",
    Example = "Nominating Committee nominates at least 1 for each seat of Board, 60 days before Annual Meeting"
)]
[Sentence("{maker} nominates/nominate at least {least} for each seat of {target}")]
internal sealed record Nominates(OrganId Maker, OrganId Target, int Least = 0) : Power
{
    public override OrganId Holder => Maker;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.Parts(Target).Select(p => this with { Target = p });

    public override ImmutableArray<Reference> References => [new("open nominations"), new("lot among those nominated")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Maker, Target, Hold.List, Share, Decides: false),
            new NominationNorm(Maker, Target, Together: null, Least > 0 ? Least : null, TailOf<Deadline>()?.Days),
        ];
}
