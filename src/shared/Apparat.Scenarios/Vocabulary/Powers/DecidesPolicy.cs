namespace Apparat.Vocabulary;

/// <summary>
/// Moves the common position on an issue one step towards the position of the person who proposes the motion. If no issue is named, any of them.
/// </summary>
[Sentence(
    "{body} decides/decide policy [on {issue}]",
    Takes = [typeof(Threshold), typeof(Secret), typeof(OwnQuorum)],
    Wording = "{body} shall decide questions of policy [on {issue}]",
    Example = "Board decides policy"
)]
internal sealed record DecidesPolicy(OrganId Body, IssueId? Issue = null) : Power
{
    // A hundredth of the range: nobody moves what nobody could tell from what is.
    private const double Least = 0.02;

    /// <summary>How far one motion goes toward its mover's position.</summary>
    public Parameter Step { get; init; } =
        new("policy_step", new Fixed(0.25), "share of the way", "how far one motion moves policy toward its mover's position", "declared");

    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoIssues;

    public override ImmutableArray<Reference> References => [new("policy stays as it is"), new("policy is set elsewhere")];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose, Wording, CarryOut) { Topic = new(Issue) }];

    private void Propose(Situation now, MoveList moves)
    {
        var (first, last) = Issue is { Index: var only } ? (only, only) : (0, now.Issues - 1);
        for (var issue = first; issue <= last; issue++)
        {
            var policy = now.Policy(issue);
            var position = policy + (now[Step] * (now.Position(moves.Setter, issue) - policy));
            if (Math.Abs(position - policy) >= Least && now.IsOpen(issue))
                moves.Add(moves.By(By(Body), PersonId.None, issue, position, 0, MoveKind.Policy));
        }
    }

    private Phrase Wording(Situation now, in Move move) =>
        move.Position > now.Policy(move.Object) ? (Phrase)$"to {move.Object:up}" : (Phrase)$"to {move.Object:down}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Steer(move.Object, move.Position);
}
