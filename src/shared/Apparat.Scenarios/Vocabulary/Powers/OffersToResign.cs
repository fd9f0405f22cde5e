namespace Apparat.Vocabulary;

/// <summary>The holder of an office can offer to resign, expecting a refusal: a vote of confidence that shows who is loyal.</summary>
[Sentence(
    "{office} offers/offer to resign to {body}",
    Takes = [typeof(Threshold), typeof(Secret)],
    Wording = "{office} may tender a resignation to {body}",
    Example = "Chair offers to resign to Council"
)]
internal sealed record OffersToResign(OrganId Office, OrganId Body) : Power
{
    /// <summary>How often the holder thinks of it in a month with a meeting; at 0 never.</summary>
    public Parameter Rate { get; init; } =
        new(
            "resigning",
            new LogNormal(0.03, 0.7),
            "probability a month",
            "how often the holder of an office offers to resign",
            "weakly informed"
        )
        {
            Accrues = Accrual.AtUse,
        };

    /// <summary>Part of the esteem still to be had that a refusal gives.</summary>
    public Parameter Confidence { get; init; } =
        new(
            "confidence",
            new Uniform(0, 0.2),
            "share of esteem still to be had",
            "what a refused offer to resign gives the holder",
            "weakly informed"
        );

    /// <summary>What losing the office so would cost; shared with anyone who takes a side in public.</summary>
    public Parameter Stake { get; init; } = new Pace().Stake;

    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("no offers are made"), new("an offer is a resignation")];

    public override IEnumerable<IEffect> Effects() => [new IdleWhen(now => now[Rate] <= 0), new RoutineWork(Work)];

    private void Work(Routine routine) =>
        routine.OfferResignation(Office, Body, routine.Now[Rate], routine.Now[Stake], routine.Now[Confidence]);
}
