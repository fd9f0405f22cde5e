namespace Apparat.Vocabulary;

/// <summary>
/// Members can demand a special meeting if nobody calls one. In the model, a contender who would gain from a motion collects signatures from people
/// who would vote for it, and the motion is on the agenda. Nobody else does this, because it would not help them.
/// </summary>
[Sentence(
    "{who} calls/call|requisitions/requisition a meeting of {meeting}",
    Takes = [typeof(InDefault), typeof(Notice)],
    Wording = "{who} may requisition a meeting of {meeting}",
    Example = "10% of Members call a meeting of Members, if Board does not within 30 days"
)]
[Sentence("{who} calls/call|requisitions/requisition a special|extraordinary|general meeting of {meeting}")]
[Sentence("[a] special|extraordinary|general meeting/meetings of {meeting} is/are|be called|requisitioned by {who}")]
[Sentence(
    "[a] special|extraordinary|general meeting/meetings of {meeting} is/are|be called|held on|upon|at the [written] request|requisition of {who}"
)]
internal sealed record Requisitions(Portion Who, OrganId Meeting) : Power
{
    /// <summary>How often a contender who would gain by a meeting starts a petition for one; at 0 never.</summary>
    public Parameter Readiness { get; init; } = Petition.Petitioning;

    public override OrganId Holder => Who.Of;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoExtraMeetings(Meeting);

    public override ImmutableArray<Reference> References => [new("meets by the calendar"), new("only those who usually call it")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Who.Of, Meeting, Hold.Shape, Share, Decides: false),
            new InitiativeNorm(Who, Meeting, TailOf<InDefault>()?.Organ) { Within = TailOf<InDefault>()?.Within, Readiness = Readiness },
        ];
}
