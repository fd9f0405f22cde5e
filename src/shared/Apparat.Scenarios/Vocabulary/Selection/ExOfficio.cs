namespace Apparat.Vocabulary;

/// <summary>The holder of an office is automatically a member of a body.</summary>
[Sentence(
    "{office} sits/sit in {body} ex officio",
    Wording = "{office} shall be a member of {body} ex officio",
    Example = "Treasurer sits in Board ex officio"
)]
[Sentence("{office} sits/sit in {body}")]
internal sealed record ExOfficio(OrganId Office, OrganId Body) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Body];

    public override bool OnlyVacancies => true;

    public override OrganId? ByVirtueOf => Office;

    public override ImmutableArray<Reference> References => [new("no such seat"), new("the seat is filled like the others")];

    public override IEnumerable<IEffect> Effects() => [new FillingExOfficio(Office)];
}
