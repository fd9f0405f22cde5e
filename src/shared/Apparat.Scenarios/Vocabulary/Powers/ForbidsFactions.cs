namespace Apparat.Vocabulary;

/// <summary>The weaker side gains nothing by organising, and its leaders commit a second offence when they lose a vote together.</summary>
[Sentence("{body} forbids/forbid factions", Wording = "{body} shall not tolerate factions", Example = "Congress forbids factions")]
internal sealed record ForbidsFactions(OrganId Body) : Power
{
    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("factions are free"), new("factions are free before a congress")];

    public override IEnumerable<IEffect> Effects() => [new FactionBan()];
}
