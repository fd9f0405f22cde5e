namespace Apparat.Vocabulary;

/// <summary>Some clauses are harder to change than the others.</summary>
[Sentence(
    "clause/clauses {clauses} only by {majority} [{base}]",
    Unplayed = "in the model, nobody changes the rules; write a change as an event",
    Wording = "clause/clauses {clauses} may be amended only by {majority} [{base}]",
    Example = "clauses 4, 5.7, 12 only by three quarters of all members"
)]
[Sentence("clause/clauses {clauses} is/are|be amended only by {majority} [{base}]")]
internal sealed record Entrenches(ImmutableArray<ClauseId> Clauses, Threshold.Kind Majority, Threshold.Of Base = Threshold.Of.OfThoseVoting)
    : Limit
{
    public override ImmutableArray<Reference> References => [new("amended like the others"), new("not at all")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new AmendmentNorm(
                By: null,
                new Threshold(Majority, Base).Shape(new Decision(default, default, Open: true)).Majority,
                Meetings: 1,
                ConfirmedBy: null,
                Clauses
            ),
        ];
}
