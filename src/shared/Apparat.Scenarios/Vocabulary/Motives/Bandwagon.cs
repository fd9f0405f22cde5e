namespace Apparat.Vocabulary;

/// <summary>In an open vote, people who have not taken a side join the one they expect to be larger (Kuran 1995).</summary>
[Standard]
[Sentence("voters join the winning side", Example = "voters join the winning side")]
internal sealed record Bandwagon : Motive
{
    /// <summary>Pull of a unanimous side.</summary>
    public Parameter Weight { get; init; } =
        new("b_band", new LogNormal(3, 0.4), "log-odds", "pull of a unanimous side in an open vote", "weakly informed");

    public override bool NeedsForecast => true;

    public override bool RisesWithForecast(Situation now) => now[Weight] >= 0;

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        if (!move.By.Open || move.By.InWriting || (now.Standing(1).IsEmpty && now.Standing(-1).IsEmpty))
            return;
        var pull = now[Weight] * ((2 * now.ExpectedShare) - 1);
        for (var i = 0; i < voters.Length; i++)
        {
            // A tie to a patron who has taken a side holds against the pull. Leaders are their own patrons.
            var patron = now.Patron(voters[i]);
            utility[i] += now.Stand(patron) == 0 ? pull : pull * (1 - now.Loyalty(voters[i], patron));
        }
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"the wish to be on the side that looked stronger";
}
