namespace Apparat.Vocabulary;

/// <summary>A body can decide only if enough people are present. So people can prevent a decision by staying away.</summary>
[Sentence(
    "{body} needs/need {least}",
    Wording = "the quorum for {body} shall be {least}",
    Example = "Annual Meeting needs one third of Members"
)]
[Sentence("the quorum of|for [meetings of] {body} is|be {least}")]
[Sentence("{least} constitutes/constitute|forms/form|are|is|be a quorum of|for {body}")]
internal sealed record Quorum(OrganId Body, Portion Least) : Limit
{
    public override Rule Among(ImmutableArray<Organ> organs) => this with { Least = Least.At(Body, organs) };

    public override ImmutableArray<Reference> References => [new("any number"), new("a majority of its members")];

    public override IEnumerable<IEffect> Effects() => [new QuorumNorm(Body, Least.Quantity, Least.Of, Adjourned: false)];
}
