namespace Apparat.Vocabulary;

/// <summary>Can propose changes to the rules. Without a proposal there is no vote on a change.</summary>
[Sentence(
    "{body} proposes/propose amendments",
    Takes = [typeof(Notice), typeof(Deadline)],
    Unplayed = "in the model, nobody changes the rules; write a change as an event",
    Wording = "amendments may be proposed by {body}",
    Example = "Board proposes amendments"
)]
[Sentence("{body} or {together} proposes/propose amendments", Wording = "amendments may be proposed by {body} or by {together}")]
[Sentence("{together} proposes/propose amendments", Wording = "amendments may be proposed by {together}")]
internal sealed record ProposesAmendments(OrganId? Body = null, Portion? Together = null) : Power
{
    public override OrganId Holder => Body ?? Together?.Of ?? default;

    public override ImmutableArray<Reference> References => [new("any member proposes"), new("only the body that decides proposes")];

    public override IEnumerable<IEffect> Effects() => [new ProposalNorm(Body, Together)];
}
