namespace Apparat.Simulation;

/// <summary>Who follows whom on the first day.</summary>
internal sealed class FirstDayLoyalties(CompiledScenario compiled, RandomDraws draws, LoyaltyTable loyalties, BranchMembership membership)
{
    private static readonly Purpose TieDraw = Purpose.Of("first tie");
    private static readonly Purpose HomeDraw = Purpose.Of("home branch");
    private static readonly Purpose FollowingDraw = Purpose.Of("first following");
    private const double Least = 1e-12;

    // Drawn for all people at once.
    private readonly double[] _homes = new double[compiled.People + compiled.Cadres];
    private readonly double[] _lots = new double[compiled.People + compiled.Cadres];
    private readonly double[] _even = new double[compiled.HeadCount];

    public void Draw()
    {
        TieTheFirst();
        membership.DrawFirstDay(draws);
        FollowTheFirst();
    }

    private void TieTheFirst()
    {
        foreach (var tie in compiled.Scenario.Cast.Ties)
        {
            var head = compiled.HeadOf[tie.To.Index];
            if (head < 0)
                continue;
            var key = Key.Mix(compiled.PersonKey[tie.From.Index], compiled.PersonKey[tie.To.Index]);
            loyalties.Start(tie.From.Index, head, tie.Strength.Quantile(draws.Chance.Open(TieDraw, key, 0)));
        }
    }

    // Everybody but the heads follows at most one head, drawn from the leanings of their branch, or of a random branch if theirs is
    // unknown.
    private void FollowTheFirst()
    {
        if (compiled.Scenario.Cast is not { Following: { } following, Branches.Length: > 0 })
            return;
        var branches = compiled.Scenario.Cast.Branches.Length;
        var keys = compiled.PersonKey.AsSpan(0, _lots.Length);
        draws.Chance.Units(HomeDraw, keys, 0, 0, _homes);
        draws.Chance.Units(FollowingDraw, keys, 0, 0, _lots);
        for (var person = 0; person < keys.Length; person++)
        {
            if (person < compiled.People && compiled.HeadOf[person] >= 0)
                continue;
            var branch =
                person < compiled.People && compiled.Scenario.Cast.People[person].Branch is { } home && home < branches
                    ? home
                    : (int)(_homes[person] * branches);
            var parts = membership.Leaning.AsSpan(branch * compiled.HeadCount, compiled.HeadCount);
            if (following.Evenly)
            {
                _even.AsSpan().Fill(membership.Committed(branch) / parts.Length);
                parts = _even;
            }
            var (h, at) = (0, _lots[person]);
            while (h < parts.Length && at >= parts[h])
                at -= parts[h++];
            if (h == parts.Length || (loyalties.TiedTo[person] >> h & 1) != 0)
                continue;
            // Where the lot fell within that head's share is uniform too, so it serves as a second draw.
            var strength = following.Strength.Quantile(Math.Clamp(at / parts[h], Least, 1 - Least));
            loyalties.Start(person, h, Math.Max(0, strength));
        }
    }
}
