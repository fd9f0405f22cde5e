namespace Apparat.Readers;

/// <summary>
/// Finds the sentences that may stand between the votes and a result. A limit has many wordings, so it is enough that one has a number or
/// sets a condition, and is about the decision or the motion.
/// </summary>
internal sealed class VoteLimitFinder(RuleIndex rules)
{
    private const int LongestNoun = 3;

    public static readonly Subject[] OfMoney = [Subject.Dues, Subject.Spend, Subject.Borrow];

    private static readonly Subject[] OfProcedure =
    [
        Subject.Quorum,
        Subject.Request,
        Subject.Call,
        Subject.Unmet,
        Subject.Tie,
        Subject.Notice,
        Subject.Adjourn,
    ];

    /// <summary>Those that may limit some vote.</summary>
    public IEnumerable<RuleSentence> Among(IEnumerable<RuleSentence> sentences) =>
        sentences
            .Where(sentence => !sentence.IsFragment && !sentence.Subjects.Overlaps(OfProcedure) && Restricts(sentence))
            .Except(rules.Book.Rows.Where(row => row is SizeRow or SeatRow).SelectMany(row => rules.Of(row)));

    /// <summary>Whether one of them is worth a question, if nothing is known of the motion but its decision.</summary>
    public bool BearsOn(RuleSentence limit, RuleRow majority) =>
        majority.Matter switch
        {
            Subject.Elect => HasShare(limit) && IsOnVote(limit) && limit.About(Subject.Elect) > 0,
            _ when IsOnAllBusiness(limit) => true,
            _ when majority.Id == RuleIds.Ordinary => NamesSecondMeeting(limit)
                || limit.Cues.Contains(Cue.Blocks)
                || (CountsPeople(limit) && (IsOnVote(limit) || limit.Subjects.Overlaps(OfMoney))),
            { } matter when DecisionSubjects.Grave.Contains(matter) => IsOn(matter, limit, majority) && !HasOnlyAPeriod(limit),
            _ => false,
        };

    /// <summary>A share is asked about whatever the motion says, as any other majority is.</summary>
    public bool DependsOnWords(RuleSentence limit, RuleRow majority) =>
        majority.Id == RuleIds.Ordinary && !IsOnAllBusiness(limit) && !(HasShare(limit) && BearsOn(limit, majority));

    // "No resolution binds the club unless …".
    private static bool IsOnAllBusiness(RuleSentence sentence) =>
        sentence.Words.Tokens is [{ Symbol: "no" }, { Symbol: "business" or "resolution" or "decision" }, ..];

    /// <summary>A meeting that is held again for lack of a quorum takes no second vote.</summary>
    public static bool NamesSecondMeeting(RuleSentence sentence) =>
        sentence.Words.Tokens.Index().Any(word => StatedCountReader.CountsMeetings(sentence.Words.Tokens, word.Index))
        || (sentence.Says.Contains(StepPhrase.TwoMeetings) && !sentence.Subjects.Contains(Subject.Notice))
        || (
            sentence.Says.Contains(StepPhrase.LaterMeeting)
            && sentence.Words.Words.Contains("second")
            && !sentence.Subjects.Contains(Subject.Quorum)
        );

    private static bool Restricts(RuleSentence sentence) =>
        sentence.SetsCondition
        || IsOnVote(sentence)
        || NamesSecondMeeting(sentence)
        || sentence.Subjects.Overlaps(DecisionSubjects.Occasions)
        || sentence.Words.Tokens.Any(IsFigure);

    // "One" is mostly that of "one vote each".
    private static bool IsFigure(Token word) => word is { Symbol: Token.Share } or { Symbol: Token.Number, Value: > 1 };

    private static bool HasShare(RuleSentence sentence) => sentence.Words.Tokens.Has(Token.Share);

    private static bool IsOnVote(RuleSentence sentence) =>
        sentence.Subjects.Contains(Subject.Vote)
        || sentence.Cues.Contains(Cue.Approval)
        || sentence.OnCounting.Contains(MeetingPhrase.Consent);

    // It is among the deadlines.
    private static bool HasOnlyAPeriod(RuleSentence sentence) => sentence.Words.Tokens.Has(Token.Length) && !IsOnVote(sentence);

    private bool IsOn(Subject matter, RuleSentence sentence, RuleRow majority) =>
        sentence.AboutMatter(matter) >= RuleSentence.Clearly
        || (matter == Subject.Amend && sentence.Says.Contains(StepPhrase.Amending) && (IsOnVote(sentence) || sentence.SetsCondition))
        || rules.Of(majority).Any(own => own.Index + 1 == sentence.Index && sentence.Stems.Contains("claus"));

    private bool CountsPeople(RuleSentence sentence)
    {
        var words = sentence.Words.Tokens;
        return HasShare(sentence) || words.Index().Any(word => IsFigure(word.Item) && NamesVoters(words.Skip(word.Index + 1)));

        bool NamesVoters(IEnumerable<Token> after) =>
            rules.TermsOf([.. after.Take(LongestNoun)]).Any(term => term.Role is not null || term.Word == "vot");
    }
}
