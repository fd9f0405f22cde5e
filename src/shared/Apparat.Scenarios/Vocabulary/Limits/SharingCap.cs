namespace Apparat.Vocabulary;

/// <summary>Limits how many members of a body can have the same employer, region or the like.</summary>
[Sentence(
    "at most {most} shares/share {attribute:a}",
    Takes = [typeof(GivesWay)],
    Unplayed = "in the model, most people have no employer or region",
    Wording = "not more than {most} shall share {attribute:a}",
    Example = "at most 40% of Board shares an employer, fewest votes gives way"
)]
internal sealed record SharingCap(Portion Most, AttributeId Attribute) : Limit
{
    public override ImmutableArray<Reference> References => [new("no cap"), new("at most one half")];

    public override IEnumerable<IEffect> Effects() => [new SharingNorm(Most.Of, Most.Quantity, Attribute)];
}
