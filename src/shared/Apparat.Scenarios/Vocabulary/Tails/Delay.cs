namespace Apparat.Vocabulary;

/// <summary>A seat that falls vacant during a term stays empty for some time before it is filled.</summary>
[Sentence("after a vacancy of {length}", Wording = "after a vacancy of {length}", Example = "after a vacancy of 3 months")]
internal sealed record Delay(Period Length) : Tail
{
    public override ImmutableArray<Reference> References => [new("filled without delay"), new("empty till the next election")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        head is SelectionRule rule ? rule.Fills.Select(o => new DelayNorm(o, Length)) : [];
}
