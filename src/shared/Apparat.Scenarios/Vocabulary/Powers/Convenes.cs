namespace Apparat.Vocabulary;

/// <summary>
/// Calls the meetings that the rules ask for, and can postpone them. The fewer supporters the convener has in the decisive body, the more often
/// that happens.
/// </summary>
[Sentence(
    "{office} convenes/convene|calls/call {targets}",
    Takes = [typeof(Notice), typeof(AtMostApart), typeof(InDefault)],
    Wording = "{office} shall convene {targets}",
    Example = "Secretariat convenes Council"
)]
[Sentence("{office} convenes/convene|calls/call [the] meetings of {targets}")]
[Sentence("[a|the] meeting/meetings of {targets} is/are|be called|convened by {office}")]
internal sealed record Convenes(OrganId Office, ImmutableArray<OrganId> Targets) : Power
{
    /// <summary>Readiness to put off a meeting for a month, if nobody follows the convener; at 0 all meetings are held when due.</summary>
    public Parameter Delay { get; init; } =
        new(
            "delay",
            new Beta(2, 3),
            "probability a month",
            "readiness to put off a meeting that is due, if nobody follows its convener",
            "weakly informed"
        )
        {
            Accrues = Accrual.AtUse,
        };

    /// <summary>The longest a meeting can be put off.</summary>
    public Parameter Longest { get; init; } =
        new("longest_delay", new Fixed(12), "months", "the longest a meeting can be put off", "declared");

    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) =>
        TailOf<InDefault>() is null
            ? now.NobodyActs(Office)
            : "in the model, a meeting that is due always takes place eventually, even if nobody else calls it";

    public override ImmutableArray<Reference> References =>
        [new("meets by the statute's calendar"), new("a third of its members may call it")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Targets.Select(t => new Influence(Office, t, Hold.Shape, Share, Decides: false)),
            .. Targets.Select(t => new CallNorm(Office, t, TailOf<AtMostApart>()?.Longest, Duty)),
            new IdleWhen(now => now[Delay] <= 0),
            .. Targets.Select(t => new Postponement(t, ChanceOfDelay)),
        ];

    private double ChanceOfDelay(Situation now, OrganId meeting, double waited)
    {
        if (
            TailOf<InDefault>() is not null
            || waited >= now[Longest]
            || (
                TailOf<AtMostApart>() is { } apart
                && now.MonthsSinceMet(meeting) + now.Months > apart.Longest.Days / 30.0
                && now.Decides(apart)
            )
            || now.Actor(Office) is not { IsNone: false } convener
            || !now.IsActive(convener)
        )
            return 0;
        var head = now.Patron(convener);
        return now[Delay] * Math.Max(0, 1 - (2 * (head.IsNone ? 0 : now.FollowingOf(head))));
    }
}
