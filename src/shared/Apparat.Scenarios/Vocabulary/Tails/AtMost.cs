namespace Apparat.Vocabulary;

/// <summary>Limits how many seats can be filled at a time.</summary>
[Sentence("at most {count} at a time", Wording = "at most {count} at a time", Example = "at most 3 at a time")]
[Sentence("at most {count}")]
public sealed record AtMost(int Count) : Tail
{
    /// <inheritdoc/>
    public override ImmutableArray<Reference> References => [new("no cap"), new("one at a time")];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new SeatCap(Count)];
}
