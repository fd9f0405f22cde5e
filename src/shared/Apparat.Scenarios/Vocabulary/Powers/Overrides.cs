namespace Apparat.Vocabulary;

/// <summary>Can override a veto, and so is stronger than the one who vetoes.</summary>
[Sentence(
    "{body} overrides/override {office}",
    Takes = [typeof(Threshold), typeof(Secret)],
    Wording = "{body} may override {office}",
    Example = "Council overrides President by two thirds"
)]
internal sealed record Overrides(OrganId Body, OrganId Office) : Power
{
    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoVeto(Office);

    public override ImmutableArray<Reference> References => [new("a veto is final"), new("overridden by majority")];

    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Body, Office, Hold.Review, Share, Decides: false), new VetoNorm(Body, Office, Overrides: true, By(Body).Majority)];
}
