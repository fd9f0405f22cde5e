namespace Apparat.Vocabulary;

/// <summary>
/// How threatening each contender looks to each other: part visible esteem, part the following that votes have shown, a little noise.
/// </summary>
internal abstract record Threats : AllianceRule
{
    /// <summary>Sensitivity to threat, shared with the motive it moves.</summary>
    internal static readonly Parameter Sensitivity = new(
        "a_T",
        new LogNormal(4, 0.4),
        "log-odds per share",
        "sensitivity to threat",
        "walt1987"
    );

    /// <summary>Visibility bias: how far threat is judged by esteem rather than by following.</summary>
    public virtual Parameter Visibility { get; init; } =
        new("chi", new Beta(3, 2), "share", "visibility bias in threat: esteem against real following", "weakly informed");

    /// <summary>How much of a change in support stays unseen until a vote shows it, in [0,1].</summary>
    public Parameter Hidden { get; init; } =
        new("hidden", new Fixed(1), "share", "how much of a change in support stays unseen until a vote shows it", "declared");

    /// <summary>How late real following is seen.</summary>
    public Parameter Lag { get; init; } =
        new("lag", new Fixed(3), "months", "how late real following is seen, as far as it is not hidden", "declared");

    /// <summary>How fast contenders learn to look at following instead of esteem; at 0 the bias never wears off.</summary>
    public Parameter Learning { get; init; } =
        new("learning", new Fixed(0), "per month", "how fast the visibility bias wears off", "declared") { Accrues = Accrual.AtUse };

    /// <summary>How sharply loyalties are read as following; at 0 each member counts for the head they follow and for nobody else.</summary>
    public Parameter Softness { get; init; } =
        new("temperature", new Fixed(0.2), "tie strength", "how sharply loyalties are read as following", "declared");

    /// <summary>How differently contenders see the same threat.</summary>
    public Parameter Blur { get; init; } =
        new("threat_noise", new Fixed(0.02), "share", "how differently contenders see the same threat", "declared");

    /// <summary>How much of their error in judging threats the rivals are spared, in [0,1]. The person asked about keeps theirs.</summary>
    public Parameter RivalsInsight { get; init; } =
        new("rivals_insight", new Fixed(0), "share", "how far the rivals alone see support as it really is", "declared");

    public override double Temperature(Situation now) => now[Softness];

    public override void Perceive(Rivalry now)
    {
        var chi = now.Now[Visibility];
        if (now.Now[Learning] is > 0 and var rate)
            chi *= StableMath.Exp(-rate * now.Now.MonthsGone);
        var lag = (int)now.Now[Lag];
        var hidden = now.Now[Hidden];
        var blur = now.Now[Blur];
        var insight = now.Now[RivalsInsight];
        var active = now.StillActive;
        foreach (var of in active)
        {
            var following = (hidden * now.Believed(of)) + ((1 - hidden) * now.Following(of, lag));
            var seen = (chi * now.VisibleShare(of)) + ((1 - chi) * following);
            foreach (var by in active)
            {
                now.Threat(by, of) = by == of ? 0 : seen + (blur * now.Noise(by, of));
                if (insight > 0 && by != of && now.IsRival(by))
                    now.Threat(by, of) += insight * (now.Following(of, 0) - now.Threat(by, of));
            }
        }
    }
}
