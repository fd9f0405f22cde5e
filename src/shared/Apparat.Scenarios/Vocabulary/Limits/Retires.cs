namespace Apparat.Vocabulary;

/// <summary>
/// Only part of a body is elected at each meeting (staggered terms), so a takeover takes longer. The people who leave can be elected again.
/// </summary>
[Sentence(
    "{portion} retires/retire at each {meeting}",
    Takes = [typeof(InOrder), typeof(TieBreak)],
    Wording = "{portion} shall retire at each [meeting of] {meeting:meeting}",
    Example = "one third of Board retires at each Annual Meeting, longest in office first, ties by lot"
)]
[Sentence("at each {meeting} [,] {portion} retires/retire")]
[Sentence("{portion} is/are|be elected at each {meeting}")]
internal sealed record Retires(Portion Portion, OrganId Meeting) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Portion.Of);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) =>
        Portion.Quantity.IsShare ? bodies.Parts(Portion.Of).Select(p => this with { Portion = Portion with { Of = p } }) : [this];

    public override ImmutableArray<Reference> References => [new("all retire at the end of the term"), new("one half retires each time")];

    public override IEnumerable<IEffect> Effects() => [new RotationNorm(Portion, Meeting) { Order = TailOf<InOrder>() }];
}
