namespace Apparat.Vocabulary;

/// <summary>
/// What rules of balancing have in common: contenders join against one target, the nearer in policy and the more used to each other the
/// sooner (Walt 1987). They differ in who the target is.
/// </summary>
internal abstract record Balancing : Threats
{
    /// <summary>Sensitivity to threat.</summary>
    public Parameter ThreatWeight { get; init; } = Sensitivity;

    /// <summary>How strongly a side is kept for a month.</summary>
    public Parameter Inertia { get; init; } = new("a_I", new LogNormal(1, 0.5), "log-odds", "alliance inertia", "weakly informed");

    /// <summary>What speaks against joining anybody.</summary>
    public Parameter Reluctance { get; init; } =
        new("reluctance", new Fixed(0.6), "log-odds", "what speaks against joining any alliance", "declared");

    /// <summary>How much nearer in policy the bloc than its target must be.</summary>
    public Parameter PolicyPull { get; init; } =
        new("policy_pull", new Fixed(4), "log-odds per policy range", "what nearness in policy adds to joining", "declared");

    /// <summary>Weight of friendships and grudges, towards the target and towards allies.</summary>
    public Parameter Personal { get; init; } =
        new("personal", new Fixed(4), "log-odds per tie", "weight of friendships and grudges in choosing allies", "declared");

    /// <summary>How long an alliance keeps a target after a motion against them; shared with every decided question.</summary>
    public Parameter Repose { get; init; } = new Pace().Repose;

    public override void Sides(Rivalry now, Span<sbyte> side)
    {
        side.Clear();
        var target = Target(now, out var active);
        if (target < 0)
            return;
        foreach (var k in now.StillActive)
            target = now.LastSide(k) < 0 && now.Now.SinceAttacked(now.Now.Contenders[k]) < now.Now[Repose] ? k : target;
        side[target] = -1;
        var (weight, pull, inertia, reluctance) = (2 * now.Now[ThreatWeight], now.Now[PolicyPull], now.Now[Inertia], now.Now[Reluctance]);
        var months = now.MonthsSinceSides;
        foreach (var i in now.StillActive)
        {
            if (i == target)
                continue;
            var (me, him) = (now.Now.Contenders[i], now.Now.Contenders[target]);
            var (company, liking) = (Company(now, side, i, target), Liking(now.Now, me, him));
            if (liking > Math.Max(now.Now.WeakestTie, company))
                continue;
            var wish =
                (weight * (now.Threat(i, target) - (1.0 / active)))
                + (pull * (now.Distance(i, target) - now.DistanceToBloc(i, target)))
                + (now.Now[Personal] * (company - liking))
                - reluctance;
            var stood = now.LastSide(i) > 0;
            var joins = now.Reserve(i, target) is { } reserve
                ? reserve < StableMath.Logistic(wish + (stood && now.LastSide(target) < 0 ? inertia : 0))
                : now.Luck(i) < Joins(wish, inertia, stood, months);
            side[i] = joins ? (sbyte)1 : (sbyte)0;
        }
    }

    /// <remarks>The same reasons as for joining a bloc, with the target compared to the person who asks.</remarks>
    public override double Accepts(Rivalry now, int asked, int by, int target)
    {
        return StableMath.Logistic(Dislike(target) - Dislike(by) - now.Now[Reluctance]);

        double Dislike(int of) =>
            (2 * now.Now[ThreatWeight] * now.Threat(asked, of))
            + (now.Now[PolicyPull] * now.Distance(asked, of))
            - (now.Now[Personal] * Liking(now.Now, now.Now.Contenders[asked], now.Now.Contenders[of]));
    }

    private static double Liking(Situation now, PersonId from, PersonId to) => now.Loyalty(from, to) - now.Hostility(from, to);

    // The best friend in the bloc attracts, and the worst grudge repels, on either side, if that ally could lead it. Those yet to decide
    // count as they last stood.
    private static double Company(Rivalry now, ReadOnlySpan<sbyte> side, int contender, int target)
    {
        var (best, worst) = (0.0, 0.0);
        foreach (var k in now.StillActive)
        {
            if (k == contender || !(k < contender ? side[k] > 0 : now.LastSide(k) > 0 && now.LastSide(target) < 0))
                continue;
            var (me, ally) = (now.Now.Contenders[contender], now.Now.Contenders[k]);
            best = Math.Max(best, Liking(now.Now, me, ally));
            if (now.HoldsPrize(k))
                worst = Math.Min(worst, Math.Min(Liking(now.Now, me, ally), Liking(now.Now, ally, me)));
        }
        return best + worst;
    }

    // Deciding each month whether to stand in the bloc, with some inertia, is a Markov chain of two states. This is its state after some
    // months.
    private static double Joins(double wish, double inertia, bool stood, double months)
    {
        var (enters, stays) = (StableMath.Logistic(wish - inertia), StableMath.Logistic(wish + inertia));
        var kept = Math.Max(0, stays - enters);
        if (kept >= 1)
            return stood ? 1 : 0;
        var settled = enters / (1 - stays + enters);
        return settled + (StableMath.Pow(kept, months) * ((stood ? 1 : 0) - settled));
    }

    /// <summary>Against whom all may join, -1 against nobody; and how many contenders are active.</summary>
    protected abstract int Target(Rivalry now, out int active);
}
