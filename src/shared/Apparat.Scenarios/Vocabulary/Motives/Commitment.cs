namespace Apparat.Vocabulary;

/// <summary>Leaders who have spoken for or against somebody else's motion vote that way, and so does its target.</summary>
[Standard]
[Sentence("leaders vote as they have declared", Example = "leaders vote as they have declared")]
internal sealed record Commitment : Motive
{
    /// <summary>How firmly they do; 10 is all but certain.</summary>
    public Parameter Weight { get; init; } =
        new("b_word", new Fixed(10), "log-odds", "how firmly leaders vote for the side they have taken", "declared");

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        foreach (var head in now.Heads)
        {
            // The sponsor weighs the motion on its merits, before there is anything to stand by.
            if (head != move.Sponsor && now.Stand(head) is not 0 and var side && PersonId.Find(voters, head) is >= 0 and var i)
                utility[i] += side * now[Weight];
        }
    }

    public override Phrase Reason(Situation now, int voter, int side) => now.ReasonForStand(voter);
}
