namespace Apparat.Vocabulary;

/// <summary>Only members of a certain body can be chosen, often of the body that chooses.</summary>
/// <param name="Pool">From whom; null in a sentence that says "themselves", until it is known who they are.</param>
[Sentence("from {pool}", Wording = "from among the members of {pool}", Example = "from Secretariat")]
[Sentence("from among {pool}")]
[Sentence("from [among] themselves|itself")]
[Sentence("from [among] its|their [own] members|number|ranks")]
internal sealed record From(OrganId? Pool = null) : Tail
{
    public override ImmutableArray<Reference> References => [new("anyone eligible"), new("lot among its members")];

    /// <remarks>"Themselves" are those who choose; where nobody does, as in a lot, those who sit there.</remarks>
    public override Tail Under(Rule head) => Pool is null ? this with { Pool = Choosing(head) ?? ((SelectionRule)head).Fills[0] } : this;

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => Pool is { } pool ? [new CandidatePool(pool)] : [];

    private static OrganId? Choosing(Rule head) =>
        head.Influences.Where(i => i.Hold == Hold.Fill).Select(i => (OrganId?)i.From).FirstOrDefault();
}
