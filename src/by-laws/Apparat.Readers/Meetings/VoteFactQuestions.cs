namespace Apparat.Readers;

/// <summary>Finds the sentences that may turn a vote by what it has besides its figures: abstentions, proxies, a tie or its kind of meeting.</summary>
/// <param name="open">The sentences that may be for this meeting, and that no given rule cites.</param>
internal sealed class VoteFactQuestions(RuleIndex rules, ResolvedMeetingRules meeting, List<RuleSentence> open)
{
    public IEnumerable<Reservation> All() =>
        [
            .. Reservation.On("quorum", OnOwnQuorum(SetsQuorum)),
            .. Reservation.On("quorum", OnOwnQuorum(_ => true), VoteFact.MissedQuorum),
            .. Reservation.On("abstentions", On(Subject.Abstain, one => !one.Cues.Contains(Cue.Negation)), VoteFact.Abstentions),
            .. Reservation.On("proxies", On(Subject.Proxy, MayBanProxies), VoteFact.Proxies),
            .. Reservation.On("tie", OnTies(one => one.OnCounting.Contains(MeetingPhrase.NoCasting)), VoteFact.CastingVote),
            .. Reservation.On("tie", OnTies(one => one.Subjects.Contains(Subject.Elect) && !one.Words.Tokens.Has("lot")), VoteFact.Lot),
            .. Reservation.On("tie", OnTies(MayCarryATie), VoteFact.LevelVotes),
        ];

    private IEnumerable<Excerpt> OnOwnQuorum(Predicate<RuleSentence> test) =>
        meeting.Case is MeetingKind.Special or MeetingKind.Adjourned
            ? On(Subject.Quorum, one =>
                one.Subjects.Contains(meeting.Case == MeetingKind.Special ? Subject.Special : Subject.Adjourn) && test(one)
            )
            : [];

    private bool SetsQuorum(RuleSentence sentence) =>
        rules.Requirements.Any(figure => figure.Source == sentence && figure.Purpose == CountPurpose.Quorum);

    private bool MayBanProxies(RuleSentence sentence) =>
        meeting.Proxies is not { IsGiven: true }
        && (sentence.Cues.Contains(Cue.NoProxy) || (meeting.Proxies is { AreAllowed: false } ban && rules.Of(ban).Contains(sentence)));

    private static bool MayCarryATie(RuleSentence sentence) =>
        !sentence.OnCounting.Overlaps([MeetingPhrase.SecondVote, MeetingPhrase.TieLoses, MeetingPhrase.EqualRights])
        && !sentence.Subjects.Contains(Subject.Elect);

    private IEnumerable<Excerpt> OnTies(Predicate<RuleSentence> test) => meeting.Ties.IsGiven ? [] : On(Subject.Tie, test);

    private IEnumerable<Excerpt> On(Subject subject, Predicate<RuleSentence> test) =>
        open.Where(one => one.Subjects.Contains(subject) && test(one)).Select(one => one.Excerpt);
}
