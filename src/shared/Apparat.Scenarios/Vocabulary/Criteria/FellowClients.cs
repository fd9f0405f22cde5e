namespace Apparat.Vocabulary;

/// <summary>Voters prefer people they support, and people who support the same faction leaders.</summary>
[Standard]
[Sentence("voters favour the clients of those they follow", Example = "voters favour the clients of those they follow")]
internal sealed record FellowClients : Criterion
{
    /// <summary>Weight of loyalty; shared with votes.</summary>
    public Parameter Weight { get; init; } = new Loyalties().Weight;

    public override bool ForMakers => false;

    public override void Add(
        Situation now,
        ReadOnlySpan<PersonId> choosers,
        Seat seat,
        ReadOnlySpan<PersonId> candidates,
        Span<double> utility
    )
    {
        var weight = now[Weight];
        for (var c = 0; c < candidates.Length; c++)
            now.AddFellowship(candidates[c], weight, utility.Slice(c * choosers.Length, choosers.Length));
    }
}
