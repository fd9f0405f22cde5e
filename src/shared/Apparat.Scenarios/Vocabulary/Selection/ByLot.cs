namespace Apparat.Vocabulary;

/// <summary>Seats are filled by drawing lots among the eligible people, so nobody can influence the choice (sortition).</summary>
[Sentence(
    "{targets} is/are|be drawn by lot",
    Takes = [typeof(From), typeof(Until)],
    Wording = "{targets} shall be drawn by lot",
    Example = "Jury is drawn by lot"
)]
internal sealed record ByLot(ImmutableArray<OrganId> Targets) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => Targets;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.FilledBy(this) }];

    public override ImmutableArray<Reference> References => [new("seats stay empty"), new("the same lot")];

    public override IEnumerable<IEffect> Effects() => [new ChoiceByLot()];
}
