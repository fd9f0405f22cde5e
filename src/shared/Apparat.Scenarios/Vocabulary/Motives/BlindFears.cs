namespace Apparat.Vocabulary;

/// <summary>
/// An alternative to <see cref="Fears"/>: voters fear both sides equally, because nobody can tell who will win. So nobody joins a side just because
/// it is winning.
/// </summary>
[Sentence("voters fear both sides without foresight", Example = "voters fear both sides without foresight")]
internal sealed record BlindFears : Motive
{
    /// <summary>Weight of sanctions, shared with <see cref="Fears"/>.</summary>
    public Parameter Weight { get; init; } = new Fears().Weight;

    /// <summary>Severity of sanctions, shared with <see cref="Fears"/>.</summary>
    public Parameter Severity { get; init; } = new Pace().Sanction;

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        if (!move.By.Open)
            return;
        var half = 0.5 * now[Weight] * now[Severity];
        Fears.AddReach(now, now.Standing(1), half, utility);
        Fears.AddReach(now, now.Standing(-1), -half, utility);
    }

    public override Phrase Reason(Situation now, int voter, int side) => Fears.OfWhom(now, voter, side);
}
