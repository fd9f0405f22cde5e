namespace Apparat.Simulation;

/// <summary>Which beaten contenders lie low, where a <see cref="DefeatRule"/> says that they do.</summary>
internal sealed class Submissions(CompiledScenario compiled, AllianceState blocs, Situation scene)
{
    // When each contender's last truce began, in months from the first day.
    private readonly double?[] _beatenAt = new double?[compiled.Contenders];
    private readonly bool _renewsTruce = compiled.Scenario.Defeats.Any(rule => rule.RenewsTruce);

    /// <summary>Those who lie low, a bit each.</summary>
    public uint LyingLow { get; set; }

    private OrganId Prize => new(compiled.Question.Prize);

    public void Reset()
    {
        LyingLow = 0;
        Array.Clear(_beatenAt);
    }

    public bool LiesLow(PersonId person) => compiled.HeadNumber(person) is >= 0 and var head && (LyingLow >> head & 1) != 0;

    /// <summary>Whether a motion would break the truce: it comes from somebody who lies low, or is against one.</summary>
    public bool BreaksTruce(in Move move) =>
        LyingLow != 0
        && (
            LiesLow(move.Sponsor)
            || (move.Kind == MoveKind.Removal && (LiesLow(move.Target) || LiesLow(move.Second) || LiesLow(move.Third)))
        );

    /// <summary>A vote has cost a person a seat.</summary>
    public void NoteFall(PersonId person)
    {
        if (!compiled.IsContender(person.Index) || !(_renewsTruce || scene.Sits(person, Prize)))
            return;
        var head = compiled.HeadNumber(person);
        if (_renewsTruce || _beatenAt[head] is null)
            _beatenAt[head] = scene.MonthsGone;
        Update();
    }

    /// <summary>Finds those who lie low now. The strongest leader is the one who was so when sides were last taken.</summary>
    public void Update()
    {
        LyingLow = 0;
        var months = 0.0;
        foreach (var rule in compiled.Scenario.Defeats)
            months = Math.Max(months, rule.MonthsOfSubmission(scene));
        if (months <= 0 || StrongestNeedsNoAllies())
            return;
        for (var k = 0; k < _beatenAt.Length; k++)
        {
            if (scene.MonthsGone - _beatenAt[k] < months && k != blocs.Strongest)
                LyingLow |= 1u << k;
        }
    }

    private bool StrongestNeedsNoAllies()
    {
        var (strongest, own, all) = (compiled.Heads[blocs.Strongest], 0, 0);
        foreach (var member in scene.Holders(Prize))
        {
            if (member.IsNone)
                continue;
            all++;
            own += scene.Patron(member) == strongest ? 1 : 0;
        }
        return 2 * own > all;
    }
}
