namespace Apparat.Vocabulary;

/// <summary>People resist a sanction that goes beyond its target's public offences, for fear of being next (Ostrom 1990; Svolik 2012).</summary>
[Standard]
[Sentence("voters want sanctions in steps", Example = "voters want sanctions in steps")]
internal sealed record Gradualism : Motive
{
    /// <summary>What each unearned step costs a motion. Its mover pays it once for every leader in the contest.</summary>
    public Parameter Weight { get; init; } = new Pace().Unearned;

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        var cost = now[Weight] * now.UnearnedSteps;
        Lanes.Add(utility, -cost);
        if (cost != 0 && PersonId.Find(voters, move.Sponsor) is >= 0 and var mover)
            utility[mover] -= cost * Math.Max(0, now.ActiveContenders - 1);
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"the feeling that the punishment went too far";
}
