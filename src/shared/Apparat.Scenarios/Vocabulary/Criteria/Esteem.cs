namespace Apparat.Vocabulary;

/// <summary>Voters prefer people with a good reputation.</summary>
[Standard]
[Sentence("voters favour the esteemed", Example = "voters favour the esteemed")]
internal sealed record Esteem : Criterion
{
    /// <summary>Weight of prestige; shared with votes.</summary>
    public Parameter Weight { get; init; } = new Deference().Weight;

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
            now.AddEsteem(candidates[c], weight, choosers, utility.Slice(c * choosers.Length, choosers.Length));
    }
}
