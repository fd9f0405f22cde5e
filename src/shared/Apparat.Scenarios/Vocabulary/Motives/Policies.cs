namespace Apparat.Vocabulary;

/// <summary>
/// Voters prefer policies close to their own position; the loss grows with the square of the distance (Downs 1957; Enelow and Hinich 1984).
/// </summary>
[Standard]
[Sentence("voters weigh policy", Example = "voters weigh policy")]
internal sealed record Policies : Motive
{
    private const double Range = 2;

    /// <summary>Weight of policy.</summary>
    public Parameter Weight { get; init; } =
        new("b_pol", new LogNormal(1, 0.5), "log-odds per policy range", "weight of policy", "roll-call-studies");

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        if (move.Kind != MoveKind.Policy)
            return;
        var weight = now[Weight] / (Range * Range);
        var before = now.Policy(move.Object);
        var position = now.Positions(move.Object);
        for (var i = 0; i < utility.Length; i++)
        {
            var (old, next) = (before - position[i], move.Position - position[i]);
            utility[i] += weight * ((old * old) - (next * next));
        }
    }

    public override Phrase Reason(Situation now, int voter, int side) => $"their own view of the policy";
}
