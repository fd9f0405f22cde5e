namespace Apparat.Vocabulary;

/// <summary>Limits how many seats can be filled at a time.</summary>
[Sentence("at most {count} at a time", Wording = "at most {count} at a time", Example = "at most 3 at a time")]
[Sentence("at most {count}")]
internal sealed record AtMost(int Count) : Tail
{
    public override ImmutableArray<Reference> References => [new("no cap"), new("one at a time")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new SeatCap(Count)];
}
