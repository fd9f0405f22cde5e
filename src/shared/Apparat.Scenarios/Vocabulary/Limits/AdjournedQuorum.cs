namespace Apparat.Vocabulary;

/// <summary>The quorum at a meeting called again because too few people came. If it is lower, a small group can use it to decide.</summary>
[Sentence(
    "when adjourned, {body} needs/need whoever is present",
    Wording = "at an adjourned meeting of {body} those present shall be a quorum",
    Example = "when adjourned, Annual Meeting needs whoever is present"
)]
[Sentence("when adjourned, {body} needs/need {least}", Wording = "at an adjourned meeting of {body} the quorum shall be {least}")]
internal sealed record AdjournedQuorum(OrganId Body, Portion? Least = null) : Limit
{
    public override Rule Among(ImmutableArray<Organ> organs) => this with { Least = Least?.At(Body, organs) };

    public override string? Unplayed(Circumstances now, Rule head) => now.NoQuorum(Body);

    public override ImmutableArray<Reference> References => [new("the ordinary quorum holds"), new("no business is done")];

    public override IEnumerable<IEffect> Effects() =>
        [new QuorumNorm(Body, Least?.Quantity ?? Quantity.WhoeverIsPresent, Least?.Of ?? Body, Adjourned: true)];
}
