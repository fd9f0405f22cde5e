namespace Apparat.Readers;

/// <summary>Which figure of a document is wanted. A reader makes one for each row, and a member's question is one with more in it.</summary>
/// <param name="Kind">What sort of figure it is.</param>
/// <param name="Body">The id of the body that meets, votes or signs; null if it is not said.</param>
/// <param name="Matter">What is decided, as a subject of the thesaurus; null for ordinary business.</param>
internal record FigureQuery(InquiryKind Kind, string? Body, Subject? Matter)
{
    /// <summary>Its body as a form has it. Every body with seats is counted as a board is.</summary>
    public Forum Forum =>
        Body switch
        {
            null => Forum.Unknown,
            BodyIds.Members => Forum.Members,
            _ => Forum.Board,
        };

    /// <summary>Up to 1, if its words plainly name the body.</summary>
    public double SureOfBody { get; init; } = 1;

    public ImmutableHashSet<Subject> Subjects { get; init; } = [];

    public ImmutableHashSet<Cue> Cues { get; init; } = [];

    public string[] Stems { get; init; } = [];

    /// <summary>The stems of the sentence that asks, without the story before it.</summary>
    public string[] Asking { get; init; } = [];

    /// <summary>The kind of meeting that it names, if any.</summary>
    public Subject? Occasion => DecisionSubjects.Occasions.FirstOrNull(Subjects.Contains);

    /// <summary>The subjects of the sentence that asks.</summary>
    public HashSet<Subject> AskedSubjects { get; init; } = [];

    public Holder Holder => Body is null ? Holder.Unknown : new(Body, SureOfBody);

    /// <summary>What it counts people for; null if it counts none.</summary>
    public CountPurpose? Purpose =>
        Enum.GetValues<CountPurpose>().Cast<CountPurpose?>().FirstOrDefault(purpose => KindOf(purpose!.Value) == Kind);

    public static InquiryKind KindOf(CountPurpose purpose) =>
        purpose switch
        {
            CountPurpose.Quorum => InquiryKind.Quorum,
            CountPurpose.Vote => InquiryKind.Vote,
            _ => InquiryKind.Signatures,
        };

    /// <summary>What stands in for the words of a question that has none.</summary>
    public static ImmutableHashSet<Subject> SubjectsOf(InquiryKind kind, Subject? matter, Subject? occasion) =>
        [.. new[] { occasion, matter, SubjectOf(kind) }.OfType<Subject>()];

    public static Subject? SubjectOf(InquiryKind kind) =>
        kind switch
        {
            InquiryKind.Quorum => Subject.Quorum,
            InquiryKind.Vote => Subject.Vote,
            InquiryKind.Signatures => Subject.Request,
            InquiryKind.Notice => Subject.Notice,
            _ => null,
        };

    /// <summary>The line of the page that a question is about, if any. Without a purpose, the question is about notice.</summary>
    public PageFact? FactOn(RuleIndex rules, CountPurpose? purpose)
    {
        var role = Body is not null && Body == rules.Conference ? Forum.Members : Forum;
        RuleQuestion? id = (purpose, Matter, role) switch
        {
            (CountPurpose.Quorum, _, Forum.Board) => BoardQuorum,
            (CountPurpose.Quorum, _, Forum.Members) => MembersQuorum,
            (CountPurpose.Request, null or Subject.Call, not Forum.Board) => MembersCallMeeting,
            (CountPurpose.Vote, Subject.Amend, Forum.Board) => BoardAmends,
            (CountPurpose.Vote, Subject.Amend, _) => MembersAmend,
            (CountPurpose.Vote, Subject.Remove, Forum.Board) => BoardRemoves,
            (CountPurpose.Vote, Subject.Remove, _) => MembersRemove,
            (null, _, _) when Cues.Contains(Cue.HandsIn) => null,
            (null, Subject.Amend, _) => AmendmentNotice,
            (null, null, not Forum.Board) when !Subjects.Contains(Subject.Special) => NoticeDays,
            _ => null,
        };
        return
            id is { } question
            && rules.BodyOf(rules.Page[question]) is var holder
            && (holder == (Body ?? holder) || (question == AmendmentNotice && !Holder.IsFurther))
            ? rules.Page[question]
            : null;
    }
}
