namespace Apparat.Vocabulary;

/// <summary>An alternative to <see cref="Policies"/>: the loss grows with the distance, not with its square.</summary>
[Sentence("voters weigh policy by distance", Example = "voters weigh policy by distance")]
internal sealed record PoliciesByDistance : Motive
{
    private const double Range = 2;

    /// <summary>Weight of policy, shared with <see cref="Policies"/>.</summary>
    public Parameter Weight { get; init; } = new Policies().Weight;

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        if (move.Kind != MoveKind.Policy)
            return;
        var weight = now[Weight] / Range;
        var before = now.Policy(move.Object);
        var position = now.Positions(move.Object);
        for (var i = 0; i < utility.Length; i++)
            utility[i] += weight * (Math.Abs(before - position[i]) - Math.Abs(move.Position - position[i]));
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"their own view of the policy";
}
