namespace Apparat.ByLaws;

/// <summary>Marks a decision. It holds or fails only if no missing number and no open question could turn that.</summary>
internal sealed class VoteMarker(VoteCheck check, AgendaItem item)
{
    private readonly ItemVote _vote = check.Vote;
    private readonly CountView? _count = check.View.Count;
    private readonly RuleView _majority = check.View.Chosen!.Rule;
    private readonly RuleView _quorum = check.View.Chosen.Quorum ?? check.View.Quorum;

    /// <summary>Null if nothing was decided.</summary>
    public CheckMark? Mark
    {
        get
        {
            if (!IsDecision)
                return null;
            var reason = IsObjectedTo ? DoubtOnObjection() : MissingFromRecord() ?? MissingFromCount() ?? OpenQuestion(check.Unconfirmed);
            if (reason is not null)
                return CheckMark.NotChecked(reason, Rule);
            if (!IsObjectedTo)
                return new(MarkKind.Holds, $"Holds on {WhatWasChecked}.", Rule);
            return new(MarkKind.Fails, IsLostWithEnoughVotes ? $"Fails, unless it needed more than {WhatWasChecked}." : "Fails.", Rule);
        }
    }

    /// <summary>What the words of a declaration leave unclear, if anything.</summary>
    public string? OnWords =>
        _vote switch
        {
            { Declared: { } words } when Sense == DeclaredSense.Unknown && IsDecision =>
                $"Apparat does not know what “{words}” means. {check.Count?.Text}".TrimEnd(),
            { Declared: { } words, AreFiguresInWords: false } when ResultReader.LooksLikeFigures(words) =>
                "Apparat has not read the numbers in these words as votes. Give them apart, as in “lost, 5 for, 12 against”.",
            { Winners: [], HasAllTotals: false } when check.IsElection && Sense == DeclaredSense.Carried =>
                "This does not say who was elected.",
            _ => null,
        };

    private DeclaredSense Sense => _vote.Words.Sense;

    private bool IsObjectedTo => (_vote.Recorded?.Objection ?? check.Objection) is not null;

    private bool IsDecision =>
        _vote.HasResult
        && (Sense != DeclaredSense.NotPut || IsObjectedTo)
        && !(item.Kind == ItemKind.Report && Sense == DeclaredSense.Unknown && !_vote.HasFigures)
        && !(check.IsElection && Sense == DeclaredSense.Lost && !_vote.HasFigures && _vote.Candidates is []);

    private string Rule => $"{_majority.Title}: {Cited(_majority)}. Quorum: {Cited(_quorum)}.{string.Concat(FurtherNeeds)}";

    private string WhatWasChecked =>
        _count is null or { Verdict: CountVerdict.NoQuorum } ? "the quorum"
        : _quorum.Words == RowWording.None ? "the majority"
        : "the majority and the quorum";

    // A count can show that a requirement was missed, but not that all were met.
    private bool IsLostWithEnoughVotes => Sense == DeclaredSense.Lost && _count?.Verdict is CountVerdict.Carried or CountVerdict.Elected;

    private IEnumerable<string> FurtherNeeds =>
        check.Untested.Select(condition =>
            condition is { Kind: ConditionKind.PossibleConsent, Sources: [var guessed, ..] }
                ? $" Apparat has not counted {guessed.Citation}: “{guessed.Quote}”"
                : $" Apparat cannot count this: {condition.Text}{Excerpt.Cite(condition.Sources)}."
        );

    private bool IsUnopposed =>
        check.IsElection
        && !_vote.HasFigures
        && !_vote.Words.NamesContest
        && _vote.Winners is not []
        && !_vote.People.Except(_vote.Winners).Any();

    private bool NeedsNoFigures => IsUnopposed || Sense == DeclaredSense.NoQuorum || (_vote.Words.IsUnanimous && _count is not null);

    private static string Cited(RuleView rule) => rule.Words + Excerpt.Cite(rule.IsCorrected ? [] : rule.Clauses);

    // Numbers that cannot be true fail under any rule.
    private string? DoubtOnObjection()
    {
        var ground = check.Quorum == CountVerdict.NoQuorum ? _quorum : _majority;
        return check.Mistake is null && OpenQuestion(Array.FindAll(check.Unconfirmed, rule => rule.Id == ground.Id)) is { } question
            ? $"It seems to fail. {question}"
            : null;
    }

    private string? MissingFromRecord() =>
        _vote switch
        {
            { Recorded.IsOutdated: true } => "A rule was corrected after it was recorded.",
            { Recorded.IsHeadcountInDoubt: true } => "The head count has changed since.",
            { IsDeclared: false } => check.Obstacle,
            _ when OnWords is { } unread => unread,
            _ when !check.IsRoomKnown => "Give the number present.",
            { HasAllFigures: false } when !NeedsNoFigures => check.IsElection
                ? "Give the votes for each candidate."
                : "Give the votes for and against.",
            _ => null,
        };

    private string? MissingFromCount()
    {
        var isRanked = check.IsCountedElsewhere && !IsUnopposed && !check.Form.Tally.HasOutrightWinner;
        return isRanked ? "Apparat cannot count ranked ballots."
            : check.LacksPlaces || check.HasWinnersWithoutPlaces ? VoteCheck.HowManyPlaces
            : _count is { Verdict: CountVerdict.Open, Awaits: null } ? _count.Text
            : check.Unconfirmed.Any(rule => rule.Topic is not null) ? null
            : check.Quorum is null or CountVerdict.Open ? check.View.Door?.Text ?? "Give the number of members."
            : check.Quorum == CountVerdict.Quorate && check.NeedsCertainPeople
                ? $"The quorum also depends on who came{Excerpt.Cite(_quorum.Clauses)}."
            : check.Form.Tally.NeedsApprovalVoting && !ItemReader.Match(_vote.CountedBy ?? "", "approval( vot| ballot|$)").Success
                ? $"{MeetingTally.OnApprovalVoting} If that is your way, add “counted by approval voting”."
            : null;
    }

    private string? OpenQuestion(RuleView[] unconfirmed)
    {
        var rivals = check.RivalDecisions.Select(rival => $"{VoteCheck.AsKind(rival)} it needs: {Cited(rival)}.").ToList();
        var rules = unconfirmed.Select(rule => rule.Id == _quorum.Id ? "the quorum" : "the majority");
        return rivals is not [] ? $"Which kind of motion is it? {string.Join(' ', rivals)}"
            : unconfirmed is not [] ? $"Nobody has confirmed {Writing.List(rules)}."
            : Array.Find(check.Exceptions, one => one.Applies is null)?.Question;
    }
}
