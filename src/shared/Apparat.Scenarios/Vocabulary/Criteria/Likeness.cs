namespace Apparat.Vocabulary;

/// <summary>People who fill seats, and voters, prefer candidates with views close to their own.</summary>
[Standard]
[Sentence("makers and voters favour the like-minded", Example = "makers and voters favour the like-minded")]
internal sealed record Likeness : Criterion
{
    /// <summary>Weight of policy; shared with votes on policy.</summary>
    public Parameter Weight { get; init; } = new Policies().Weight;

    public override void Add(
        Situation now,
        ReadOnlySpan<PersonId> choosers,
        Seat seat,
        ReadOnlySpan<PersonId> candidates,
        Span<double> utility
    )
    {
        var weight = now[Weight] / 8;
        var own = now.AllPositions;
        for (var c = 0; c < candidates.Length; c++)
            Lanes.AddSquares(utility.Slice(c * choosers.Length, choosers.Length), -weight, own, now.PositionsOf(candidates[c]));
    }
}
