namespace Apparat.Vocabulary;

/// <summary>Substitutes take vacancies between elections, the longest-serving first.</summary>
[Sentence(
    "{candidates} steps/step up to {body}",
    Wording = "a vacancy in {body} shall be filled from {candidates}",
    Example = "Substitutes step up to Council"
)]
internal sealed record StepsUp(OrganId Candidates, OrganId Body) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Body];

    public override bool OnlyVacancies => true;

    public override OrganId? InLineFrom => Candidates;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.FilledBy(this).Select(p => this with { Body = p });

    public override ImmutableArray<Reference> References =>
        [new("empty till the next election"), new("lot among the eligible", new ByLot([Body]))];

    public override IEnumerable<IEffect> Effects() => [new ChoiceBySeniority(Candidates)];
}
