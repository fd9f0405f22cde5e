namespace Apparat.Simulation;

/// <summary>A founder who holds the prize has the last word, so that others gain nothing by a fight.</summary>
internal sealed class FounderAuthority(CompiledScenario compiled, RandomDraws draws, Situation scene)
{
    // When one of them was last at work, in months from the first day.
    private double _lastAtWork;

    /// <summary>Whether one of them holds the prize, able to act or not.</summary>
    public bool Sit => Any(andCanAct: false);

    /// <summary>Whether one of them is at work, or is expected back soon.</summary>
    public bool Watch => Sit && scene.MonthsGone - _lastAtWork <= draws[compiled.Scenario.Pace.Repose];

    /// <summary>Whether a motion is somebody else's, so that they could undo it.</summary>
    public bool Outrank(in Move move) => compiled.HeadNumber(move.Sponsor) < compiled.Contenders;

    public void Reset() => _lastAtWork = 0;

    public void Update() => _lastAtWork = Any(andCanAct: true) ? scene.MonthsGone + scene.Months : _lastAtWork;

    private bool Any(bool andCanAct)
    {
        foreach (var founder in compiled.Heads.AsSpan(compiled.Contenders))
        {
            if (scene.Sits(founder, new OrganId(compiled.Question.Prize)) && (!andCanAct || scene.IsActive(founder)))
                return true;
        }
        return false;
    }
}
