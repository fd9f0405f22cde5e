namespace Apparat.Vocabulary;

/// <summary>An office-holder, or a body through its leader, fills seats alone.</summary>
[Sentence(
    "{maker} appoints/appoint {targets}",
    Takes = [
        typeof(Through),
        typeof(Consent),
        typeof(Unless),
        typeof(Silence),
        typeof(UntilConfirmed),
        typeof(RestOfTerm),
        typeof(From),
        typeof(Until),
        typeof(AtMost),
        typeof(Cause),
        typeof(Notice),
        typeof(Delay),
        typeof(Batch),
        typeof(WhileFewer),
    ],
    Wording = "{targets} shall be appointed by {maker}",
    Example = "Secretariat appoints Branch Secretaries"
)]
[Sentence("{targets} is/are|be appointed by {maker}")]
internal sealed record Appoints(OrganId Maker, ImmutableArray<OrganId> Targets) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => Targets;

    public override string? Unplayed(Circumstances now, Rule head) => base.Unplayed(now, head) ?? now.NobodyActs(Maker);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.FilledBy(this) }];

    public override ImmutableArray<Reference> References =>
        [new("each unit's own members elect", new BranchElects(Targets)), new("lot among the eligible", new ByLot(Targets))];

    public override IEnumerable<IEffect> Effects() =>
        [.. Targets.Select(t => new Influence(Maker, t, Hold.Fill, Share, Decides: TailOf<Consent>() is null)), new ChoiceByHead(Maker)];
}
