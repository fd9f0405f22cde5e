namespace Apparat.Vocabulary;

/// <summary>Seats that fall vacant during a term stay empty until there are enough of them, and are then filled together.</summary>
[Sentence("once {seats} seats|seat are|is vacant", Wording = "once {seats} seats|seat are|is vacant", Example = "once 3 seats are vacant")]
internal sealed record Batch(int Seats) : Tail
{
    public override ImmutableArray<Reference> References => [new("each seat is filled by itself"), new("empty till the next election")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        head is SelectionRule rule ? rule.Fills.Select(o => new BatchNorm(o, Seats)) : [];
}
