namespace Apparat.Vocabulary;

/// <summary>A body fills its own seats (co-optation).</summary>
[Sentence(
    "{body} coopts/coopt|co-opts/co-opt {target}",
    Takes = [
        typeof(Threshold),
        typeof(Counting),
        typeof(Slate),
        typeof(Nominations),
        typeof(From),
        typeof(Consent),
        typeof(Secret),
        typeof(AtMost),
        typeof(Until),
        typeof(OwnQuorum),
        typeof(Delay),
        typeof(Batch),
        typeof(WhileFewer),
    ],
    Wording = "{body} shall fill the seats of {target} by co-option",
    Example = "Board coopts Board by majority"
)]
internal sealed record Coopts(OrganId Body, OrganId Target) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Target];

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.FilledBy(this).Select(p => this with { Target = p });

    public override ImmutableArray<Reference> References => [new("lot among the eligible", new ByLot([Target])), new("seats stay empty")];

    public override OrganId? Electors => Body;

    public override bool ConfirmsSitting => TailOf<Slate>() is null;

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Body, Target, Hold.Fill, Share, Decides: true),
            new ChoiceByVote(Body, TailOf<Threshold>(), TailOf<Threshold>()?.ToWin),
        ];
}
