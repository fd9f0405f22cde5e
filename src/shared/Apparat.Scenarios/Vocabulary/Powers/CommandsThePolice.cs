namespace Apparat.Vocabulary;

/// <summary>
/// The police serve the majority of a body, and act only after a vote. Leaders are condemned if they lose an open vote together
/// under a ban on factions. They can then no longer canvass, and their ordinary supporters fall away. The police also exile expelled leaders
/// who have not recanted.
/// </summary>
[Sentence("{body} commands/command the police", Wording = "{body} shall command the police", Example = "Council commands the police")]
internal sealed record CommandsThePolice(OrganId Body) : Power
{
    /// <summary>Half of them are gone after six months to three years. The middle of that range is about twice the usual pace of the press.</summary>
    public Parameter Drift { get; init; } =
        new("silencing", new Uniform(0.02, 0.1), "per month", "how fast members fall away from a leader who cannot reach them", "declared")
        {
            Accrues = Accrual.Share,
        };

    /// <summary>One real leader was banished 2 months after his expulsion, and deported after 15: see docs/model/mechanisms.md.</summary>
    public Parameter Exile { get; init; } =
        new("exiling", new Uniform(0.07, 0.5), "probability a month", "how soon the police exile an expelled leader", "wiki-trotsky")
        {
            Accrues = Accrual.Share,
        };

    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References =>
        [new("the police stay out of politics"), new("the police answer to the courts")];

    public override IEnumerable<IEffect> Effects() => [new PolicePower(Body, Drift, Exile)];
}
