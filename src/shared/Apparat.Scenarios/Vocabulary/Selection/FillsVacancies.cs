namespace Apparat.Vocabulary;

/// <summary>A body fills vacancies until the next election.</summary>
[Sentence(
    "{body} fills/fill vacancies of {target}",
    Takes = [
        typeof(Until),
        typeof(RestOfTerm),
        typeof(AtMost),
        typeof(Consent),
        typeof(Threshold),
        typeof(From),
        typeof(Secret),
        typeof(OwnQuorum),
        typeof(Delay),
        typeof(Batch),
        typeof(WhileFewer),
    ],
    Wording = "{body} may fill a casual vacancy in {target}",
    Example = "Board fills vacancies of Board until next Annual Meeting, at most 3 at a time"
)]
[Sentence("[any|a|all] [casual] vacancy/vacancies in|on|of {target} is/are|be filled by {body}")]
[Sentence("{body} fills/fill any [casual] vacancy in|on|of {target}")]
[Sentence("{body} appoints/appoint a|any person to fill a|any [casual] vacancy in|on|of {target}")]
internal sealed record FillsVacancies(OrganId Body, OrganId Target) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Target];

    public override OrganId? Electors => Body;

    public override bool OnlyVacancies => true;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.FilledBy(this).Select(p => this with { Target = p });

    public override ImmutableArray<Reference> References =>
        [new("empty till the next election"), new("lot among the eligible", new ByLot([Target]))];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Body, Target, Hold.Fill, Share, Decides: false),
            new ChoiceByVote(Body, TailOf<Threshold>(), TailOf<Threshold>()?.ToWin),
        ];
}
