namespace Apparat.Vocabulary;

/// <summary>
/// Members who are behind with their dues cannot vote. In the model, the same part of every faction is behind, and these members count as
/// absent.
/// </summary>
[Sentence(
    "{members} in arrears [for {grace}] do|does not vote",
    Wording = "{members} in arrears [for {grace}] shall not vote",
    Example = "Members in arrears for 3 months do not vote"
)]
internal sealed record Arrears(OrganId Members, Period? Grace = null) : Limit
{
    /// <summary>How many have lost their vote in this way; at 0 none.</summary>
    public Parameter Behind { get; init; } =
        new(
            "arrears",
            new Uniform(0, 0.1),
            "share of members",
            "part of the members who cannot vote because they owe dues",
            "weakly informed"
        );

    public override string? Unplayed(Circumstances now, Rule head) =>
        now.IsCounted(Members)
            ? null
            : $"in the model, only ordinary members pay dues, and {now.Name(Members)} is not a body of ordinary members";

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("they vote like the others"), new("they lose their membership")];

    public override IEnumerable<IEffect> Effects() => [new ArrearsNorm(Members, Grace, Behind)];
}
