namespace Apparat.Vocabulary;

/// <summary>
/// Calls special meetings between the regular ones. In the model, a contender who would gain from a motion asks for a meeting. It takes place if
/// more than half of the people who can call it would vote for the motion.
/// </summary>
[Sentence(
    "{caller} calls/call special|extraordinary meetings of {meetings}",
    Takes = [typeof(InDefault), typeof(Notice)],
    Wording = "{caller} may call special meetings of {meetings}",
    Example = "Board calls special meetings of Annual Meeting"
)]
[Sentence("{caller} convenes/convene|calls/call [a] special|extraordinary meeting/meetings of {meetings}")]
[Sentence("[a] special|extraordinary meeting/meetings of {meetings} is/are|be called|convened by {caller}")]
internal sealed record CallsSpecialMeetings(OrganId Caller, ImmutableArray<OrganId> Meetings) : Power
{
    /// <summary>How often a contender who would gain by a meeting asks for one; at 0 never.</summary>
    public Parameter Readiness { get; init; } = Petition.Petitioning;

    public override OrganId Holder => Caller;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoExtraMeetings(Meetings);

    public override ImmutableArray<Reference> References => [new("meets by the calendar"), new("a third of its members may call it")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Meetings.Select(m => new Influence(Caller, m, Hold.Shape, Share, Decides: false)),
            .. Meetings.Select(m => new InitiativeNorm(new Portion(Quantity.Majority, Caller), m, TailOf<InDefault>()?.Organ)
            {
                Within = TailOf<InDefault>()?.Within,
                Readiness = Readiness,
            }),
        ];
}
