namespace Apparat.Vocabulary;

/// <summary>Decides a matter that has its own majority or quorum, such as a sale or a merger. Name the matter in quotes.</summary>
[Sentence(
    "{body} decides/decide on {matter}",
    Takes = [typeof(Threshold), typeof(Consent), typeof(Petition), typeof(Secret), typeof(Notice), typeof(OwnQuorum)],
    Unplayed = "in the model, a matter in quotes changes nobody's seat",
    Wording = "{body} shall decide on {matter}",
    Example = "Members decide on \"the sale of land\" by three quarters, with a quorum of 20"
)]
internal sealed record DecidesOn(OrganId Body, Quotation Matter) : Power
{
    public override OrganId Holder => Body;

    public override IEnumerable<(string Matter, OrganId? About)> Matters => [($"{nameof(DecidesOn)} {Matter}", null)];

    public override ImmutableArray<Reference> References => [new("decided like any other matter"), new("nobody may decide it")];
}
