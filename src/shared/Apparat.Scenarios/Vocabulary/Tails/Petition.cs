namespace Apparat.Vocabulary;

/// <summary>
/// It starts when enough members ask for it, even against the wish of the body in charge. In the model, a contender who would gain from it collects
/// signatures from people who would vote for it. Nobody else does this, because it would not help them.
/// </summary>
[Sentence("on petition of {petitioners}", Wording = "on the petition of {petitioners}", Example = "on petition of 10% of Members")]
internal sealed record Petition(Portion Petitioners) : Tail
{
    internal static readonly Parameter Petitioning = new(
        "petitioning",
        new LogNormal(0.1, 0.7),
        "probability a month",
        "how often a contender who would gain by a petition starts one",
        "weakly informed"
    )
    {
        Accrues = Accrual.Share,
    };

    /// <summary>How often a contender who would gain by a petition starts one; at 0 never.</summary>
    public Parameter Readiness { get; init; } = Petitioning;

    public override ImmutableArray<Reference> References => [new("at the wish of the body in charge"), new("on petition of one half")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        head is Overturns ? [new ReferendumPetitionNorm(Petitioners)]
        : head is Power power ? [new InitiativeNorm(Petitioners, power.Holder, InDefaultOf: null) { Readiness = Readiness }]
        : [];
}
