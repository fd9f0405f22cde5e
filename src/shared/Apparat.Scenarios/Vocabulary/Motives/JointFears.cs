namespace Apparat.Vocabulary;

/// <summary>
/// An alternative to <see cref="Fears"/>: a side can punish people through all its leaders together, as independent chances, not only through the
/// most powerful one.
/// </summary>
[Sentence("voters fear all who can reach them together", Example = "voters fear all who can reach them together")]
internal sealed record JointFears : Motive
{
    /// <summary>Weight of sanctions, shared with <see cref="Fears"/>.</summary>
    public Parameter Weight { get; init; } = new Fears().Weight;

    /// <summary>Severity of sanctions, shared with <see cref="Fears"/>.</summary>
    public Parameter Severity { get; init; } = new Pace().Sanction;

    public override bool NeedsForecast => true;

    public override bool RisesWithForecast(Situation now) => now[Weight] * now[Severity] >= 0;

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        if (!move.By.Open)
            return;
        var weight = now[Weight] * now[Severity];
        var carried = now.Forecast;
        Add(now, now.Standing(1), weight * carried, utility);
        Add(now, now.Standing(-1), -weight * (1 - carried), utility);
    }

    private static void Add(Situation now, ReadOnlySpan<PersonId> side, double weight, Span<double> utility)
    {
        Span<double> spared = utility.Length <= 1024 ? stackalloc double[utility.Length] : new double[utility.Length];
        spared.Fill(1);
        foreach (var head in side)
        {
            var reach = now.Dependences(head);
            for (var i = 0; i < spared.Length; i++)
                spared[i] *= 1 - reach[i];
        }
        for (var i = 0; i < utility.Length; i++)
            utility[i] += weight * (1 - spared[i]);
    }

    public override Phrase Reason(Situation now, int voter, int side) => Fears.OfWhom(now, voter, side);
}
