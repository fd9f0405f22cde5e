namespace Apparat.Vocabulary;

/// <summary>Some kinds of motion start at a disadvantage, because people prefer to leave things as they are (status quo bias).</summary>
[Standard]
[Sentence("voters weigh the status quo", Example = "voters weigh the status quo")]
internal sealed record StatusQuo : Motive
{
    /// <summary>How much of the disadvantage counts; at 0 none.</summary>
    public Parameter Weight { get; init; } =
        new("status_quo", new Fixed(1), "share", "how much of a motion's disadvantage against what is counts", "declared");

    public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility) =>
        Lanes.Add(utility, now[Weight] * move.Bias);

    public override Phrase Reason(Situation now, int voter, int side) =>
        side < 0 ? (Phrase)$"reluctance to change things" : (Phrase)$"the habit of passing such motions";
}
