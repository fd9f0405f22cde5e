namespace Apparat.Vocabulary;

/// <summary>Substitutes take vacancies between elections, the longest-serving first.</summary>
[Sentence(
    "{candidates} steps/step up to {body}",
    Wording = "a vacancy in {body} shall be filled from {candidates}",
    Example = "Substitutes step up to Council"
)]
public sealed record StepsUp(OrganId Candidates, OrganId Body) : SelectionRule
{
    /// <inheritdoc/>
    public override ImmutableArray<OrganId> Fills => [Body];

    /// <inheritdoc/>
    public override bool OnlyVacancies => true;

    /// <inheritdoc/>
    public override OrganId? InLineFrom => Candidates;

    /// <inheritdoc/>
    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.FilledBy(this).Select(p => this with { Body = p });

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References =>
        [new("empty till the next election"), new("lot among the eligible", new ByLot([Body]))];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> Effects() => [new ChoiceBySeniority(Candidates)];
}
