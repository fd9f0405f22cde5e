namespace Apparat.Simulation;

/// <summary>What earlier decisions mean for the next: a decided question rests, and a ban on factions stands.</summary>
internal sealed class SettledQuestionsAndBans(CompiledScenario compiled, RandomDraws draws, ProvisionCompliance compliance, Situation scene)
{
    /// <summary>How far from a policy a view must be to be worth a fight: an eighth of the range.</summary>
    public const double WorthAFight = 0.25;

    private readonly CompiledRule[] _bans = [.. compiled.InKeyOrder.Where(r => r.Effects.Own<FactionBan>().Any())];

    // When policy was last voted on or news came, and the issue of news that nobody has raised yet; -1 if there is none.
    private (double When, int News) _policy;

    // When a motion about each head was last voted on that was no sanction, such as one to readmit them.
    private readonly double[] _decided = new double[compiled.HeadCount];

    private double Repose => draws[compiled.Scenario.Pace.Repose];

    public void Reset()
    {
        _policy = (double.NegativeInfinity, -1);
        Array.Fill(_decided, double.NegativeInfinity);
    }

    /// <summary>A motion was voted on.</summary>
    public void Note(in Move move)
    {
        if (move.Kind == MoveKind.Policy)
            _policy = (scene.MonthsGone, -1);
        else if (move.Kind != MoveKind.Removal && compiled.HeadNumber(move.Target) is >= 0 and var head)
            _decided[head] = scene.MonthsGone;
    }

    /// <summary>News makes its issue the question of the day.</summary>
    public void Reopen(int issue) => _policy = (scene.MonthsGone, issue);

    /// <summary>Whether a motion would only raise a decided question again.</summary>
    public bool Bar(in Move move) =>
        move.Kind switch
        {
            MoveKind.Policy => Repose > 0
                && (
                    !compiled.IsContender(move.Sponsor.Index)
                    || Math.Abs(scene.Position(move.Sponsor, move.Object) - scene.Policy(move.Object)) < WorthAFight
                    || (move.Object != _policy.News && scene.MonthsGone - _policy.When < Repose)
                ),
            MoveKind.Removal => Rests(move.Target) || Rests(move.Second) || Rests(move.Third),
            _ => compiled.HeadNumber(move.Target) is >= 0 and var head && scene.MonthsGone - _decided[head] < Repose,
        };

    /// <summary>Whether a ban on factions is mostly enforced, so that a faction which loses a vote is condemned.</summary>
    public bool IsBanEnforced() => Ban() >= 0.5;

    /// <summary>How far factions are banned, in [0,1].</summary>
    public double Ban()
    {
        var most = 0.0;
        foreach (var rule in _bans)
        {
            if (compliance.ShareNow[rule.Provision] <= 0 || rule.Power?.IsIdle(scene) == true)
                continue;
            compliance.Use(rule.Provision);
            most = Math.Max(most, compliance.ShareNow[rule.Provision]);
        }
        return most;
    }

    private bool Rests(PersonId person) => scene.SinceAttacked(person) < Repose;
}
