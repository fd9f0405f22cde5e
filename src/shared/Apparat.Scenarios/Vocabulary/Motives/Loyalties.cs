namespace Apparat.Vocabulary;

/// <summary>
/// Voters support people they are loyal to and oppose people they resent, as far as the motion affects them (Rigby 1981; Willerton 1992).
/// </summary>
[Standard]
[Sentence("voters weigh their loyalties", Example = "voters weigh their loyalties")]
internal sealed record Loyalties : Motive
{
    /// <summary>Weight of loyalty.</summary>
    public Parameter Weight { get; init; } =
        new("b_loy", new LogNormal(7, 0.25), "log-odds per tie and rank", "weight of loyalty", "rigby1981");

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        var weight = now[Weight];
        foreach (var (head, change) in now.Stakes)
            Lanes.AddScaled(utility, weight * change, now.Leanings(head));
    }

    public override Phrase Reason(Situation now, int voter, int side)
    {
        var (head, _) = now.Stakes.ToArray().MaxBy(stake => side * stake.Change * now.Leanings(stake.Head)[voter]);
        return now.Leanings(head)[voter] > 0 ? (Phrase)$"loyalty to {head}" : (Phrase)$"a grudge against {head}";
    }
}
