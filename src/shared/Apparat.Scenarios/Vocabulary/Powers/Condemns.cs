namespace Apparat.Vocabulary;

/// <summary>
/// Declares that a person's views are not acceptable. The further they are from the common position, the easier the motion passes and the more
/// reputation the person loses.
/// </summary>
[Sentence(
    "{body} condemns/condemn deviations",
    Takes = [typeof(Threshold), typeof(Secret)],
    Wording = "{body} may condemn departures from the common line",
    Example = "Council condemns deviations"
)]
internal sealed record Condemns(OrganId Body) : Power
{
    /// <summary>Part of their esteem that someone a whole policy range from the line would lose; at 0 nobody is condemned.</summary>
    public Parameter Loss { get; init; } =
        new(
            "doctrine",
            new LogNormal(0.5, 0.5),
            "share of esteem per policy range",
            "what being condemned costs someone a policy range from the line",
            "weakly informed"
        );

    /// <summary>How much easier a charge carries against someone a whole policy range from the line.</summary>
    public Parameter Ease { get; init; } =
        new(
            "doctrine_ease",
            new LogNormal(1, 0.5),
            "log-odds per policy range",
            "how much distance from the line eases a charge of deviation",
            "weakly informed"
        );

    public override OrganId Holder => Body;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoIssues;

    public override ImmutableArray<Reference> References => [new("there is no common line"), new("deviations are answered in print")];

    public override IEnumerable<IEffect> Effects() => [new MotionRight(Propose, Wording, CarryOut), new IdleWhen(HasNothingToDo)];

    private bool HasNothingToDo(Situation now) => now[Loss] <= 0;

    private void Propose(Situation now, MoveList moves)
    {
        if (HasNothingToDo(now) || now.Issues == 0)
            return;
        var own = Distance(now, moves.Setter);
        foreach (var person in now.Contenders)
        {
            if (person == moves.Setter || !now.IsActive(person) || Distance(now, person) is var distance && distance <= own)
                continue;
            var loss = Math.Min(1, now[Loss] * distance);
            moves.Add(moves.By(By(Body), person, Body.Index, loss, RemovalMotions.Bias + (now[Ease] * distance), MoveKind.Removal));
        }
    }

    private Phrase Wording(Situation now, in Move move) => $"to condemn the views of {move.Target}";

    private void CarryOut(in Move move, WorldEdit edit) => edit.Reprove(move.Target, move.Position, move.Position);

    // In policy ranges, over all issues that are open.
    private static double Distance(Situation now, PersonId person)
    {
        var sum = 0.0;
        for (var issue = 0; issue < now.Issues; issue++)
        {
            var d = now.IsOpen(issue) ? now.Position(person, issue) - now.Policy(issue) : 0;
            sum += d * d;
        }
        return Math.Sqrt(sum) / 2;
    }
}
