namespace Apparat.Readers;

/// <summary>
/// Finds the sentences that may stand between enough votes and a result. A limit has many wordings, so it is enough that one counts
/// people, or sets a condition, where it speaks of a vote or a decision.
/// </summary>
internal sealed class VoteLimitFinder(RuleIndex rules)
{
    private const int LongestNoun = 3;

    public static readonly Subject[] OfMoney = [Subject.Dues, Subject.Spend, Subject.Borrow];

    private static readonly Subject[] OfProcedure = [Subject.Quorum, Subject.Request, Subject.Call, Subject.Unmet, Subject.Tie];

    public IEnumerable<RuleSentence> Find() =>
        rules.All.Where(MayBeLimit).Except(rules.Book.Rows.Where(row => row is SizeRow or SeatRow).SelectMany(row => rules.Of(row)));

    /// <summary>Any business may be taken for ordinary.</summary>
    public static bool BearsOn(RuleSentence limit, RuleRow majority) =>
        DecisionSubjects.Grave.Contains(majority.Matter)
            ? limit.AboutMatter(majority.Matter) >= RuleSentence.Clearly || (majority.Matter == Subject.Amend && SpeaksOfChange(limit))
            : majority.Id == RuleIds.Ordinary;

    /// <summary>A meeting that is held again for lack of a quorum takes no second vote.</summary>
    public static bool NamesSecondMeeting(RuleSentence sentence) =>
        sentence.Words.Tokens.Index().Any(word => StatedCountReader.CountsMeetings(sentence.Words.Tokens, word.Index))
        || (sentence.Says.Contains(StepPhrase.TwoMeetings) && !sentence.Subjects.Contains(Subject.Notice))
        || (
            sentence.Says.Contains(StepPhrase.LaterMeeting)
            && sentence.Words.Words.Contains("second")
            && !sentence.Subjects.Contains(Subject.Quorum)
        );

    private static bool SpeaksOfChange(RuleSentence sentence) => sentence.Says.Contains(StepPhrase.Amending);

    private bool MayBeLimit(RuleSentence sentence)
    {
        if (sentence.IsFragment || sentence.Subjects.Overlaps(OfProcedure))
            return false;
        var needsAssent = sentence.Cues.Contains(Cue.Approval) || sentence.OnCounting.Contains(MeetingPhrase.Consent);
        var isOnVote = needsAssent || sentence.Subjects.Contains(Subject.Vote);
        var isOnGraveMatter = sentence.Subjects.Overlaps(DecisionSubjects.Grave) || SpeaksOfChange(sentence);
        return (CountsPeople(sentence.Words.Tokens) && (isOnVote || isOnGraveMatter || sentence.Subjects.Overlaps(OfMoney)))
            || (isOnGraveMatter && isOnVote && (needsAssent || sentence.SetsCondition))
            || sentence.Cues.Contains(Cue.Blocks)
            || NamesSecondMeeting(sentence);
    }

    // "One" is mostly that of "one vote each".
    private bool CountsPeople(Token[] words) =>
        words
            .Index()
            .Any(word =>
                word.Item is { Symbol: Token.Share or Token.Number, Count: not null } and not { Symbol: Token.Number, Value: 1 }
                && rules.TermsOf([.. words.Skip(word.Index + 1).Take(LongestNoun)]).Any(term => term.Role is not null || term.Word == "vot")
            );
}
