namespace Apparat.Sentences;

/// <summary>One kind of thing that by-laws say, in all the ways they say it.</summary>
/// <remarks>
/// <see cref="PatternParser"/> gives the notation of its wordings. Where the page of rules asks about the same thing,
/// <see cref="QuestionReader"/> has the last word, and takes a frame's reading as evidence.
/// It needs no new training for a new wording; <c>apparat rules</c> shows its answer.
/// </remarks>
/// <param name="cues">The frame is tried only on statements that have one of these words.</param>
internal abstract class RuleFrame(string cues)
{
    // A frame that depends on what another has found in the same statement comes after it.
    private static readonly RuleFrame[] All =
    [
        new BodySizeFrame(),
        new MeetingFrequencyFrame(),
        new SuccessionFrame(),
        new VacanciesFrame(),
        new RotationFrame(),
        new SelectionFrame(),
        new BallotsFrame(),
        new TermLimitsFrame(),
        new TermsFrame(),
        new NominationFrame(),
        new AbsenceFrame(),
        new RemovalFrame(),
        new SuspensionFrame(),
        new AdmissionFrame(),
        new AppealsFrame(),
        new AmendmentFrame(),
        new DissolutionFrame(),
        new OverrulingFrame(),
        new DelegationFrame(),
        new QuorumFrame(),
        new ConveningFrame(),
        new AgendaFrame(),
        new CastingVoteFrame(),
        new ProxiesFrame(),
        new VotingRestrictionsFrame(),
        new SeatByOfficeFrame(),
        new EligibilityFrame(),
        new IncompatibilityFrame(),
        new AffiliationCapFrame(),
        new DeputiesFrame(),
        new RollAndTellersFrame(),
        new WrittenConsentFrame(),
        new FurtherConditionsFrame(),
        new OrdinaryMajorityFrame(),
        new KeyWordsFrame(),
    ];

    private static readonly ILookup<string, int> ByCue = All.Index()
        .SelectMany(frame => frame.Item.Cues, (frame, cue) => (frame.Index, cue))
        .ToLookup(e => e.cue, e => e.Index);

    private static readonly TokenPattern SecondWay = new(
        "frame/second-way",
        "These by-laws may be amended by the members, or at the discretion of the Chair.",
        "or ( at|in [sole|absolute] discretion|option | by [sole] order|decree ) of who=<body>"
    );

    private string[] Cues => cues.Split(' ');

    public static void ReadWithAll(ParsedStatement statement)
    {
        foreach (var index in statement.Words.SelectMany(t => ByCue[t.Symbol]).Distinct().Order())
            All[index].Read(statement);
    }

    protected abstract void Read(ParsedStatement s);

    /// <summary>States a rule for each agent of an act. Where two must act together, the first acts with the consent of the second.</summary>
    protected static void SayForAgents(ParsedStatement s, AgentVerbObjectMatch act, Func<KnownBody, DraftRule> make, bool sure = true)
    {
        if (
            act is { IsJoint: true, Agents: [var first, var second] }
            && make(first) is var rule
            && rule.Form.Takes.HasFlag(ConditionKinds.Consent)
        )
        {
            s.Say(rule.With(DraftCondition.ConsentOf(second)), act.Words, sure);
            return;
        }
        foreach (var agent in act.Agents)
            s.Say(make(agent), act.Words, sure && !(act.IsJoint && act.Agents.Length > 1));
        if (SecondWay.Find(s.Words) is { } way && way.Body("who") is { } other && !act.Agents.Contains(other))
            s.Notes.State(make(other), s, [.. way.Words]);
    }

    /// <summary>Whether a statement is about the founding days only.</summary>
    protected static bool IsTransitional(ParsedStatement s) => s.Front.Has("first", "initial", "founding", "interim", "transitional");
}
