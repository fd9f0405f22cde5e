namespace Apparat.Readers;

/// <summary>Finds the periods that hold for one decision, and not for all business.</summary>
internal sealed class DecisionDeadlineReader(DecisionSentences vote)
{
    private readonly RuleIndex _rules = vote.Rules;

    /// <summary>The longest period for each duty, or the one that the page is sure of.</summary>
    public List<CardDeadline> All =>
        field ??= [
            .. from period in Sure.Concat(_rules.Periods.Where(period => IsOnThisVote(period.Source) && !Sure.Any(period.IsReadingOf)))
            let kind = KindOf(period)
            where kind == StepKind.HandIn || (kind is not null && vote.Scope != ProcedureScope.Call && !HasNoNotice)
            group period by kind!.Value into same
            let longest = same.MaxBy(period => (Sure.Contains(period), period.Least.Days.Least))!
            select new CardDeadline(same.Key, vote.RowOf(longest, isSentOut: same.Key != StepKind.HandIn)),
        ];

    private bool HasNoNotice => vote.Scope == ProcedureScope.Amend && _rules.Page[AmendmentNotice].IsGivenAsSilent;

    private StatedLeadTime[] Sure =>
        field ??=
            vote is { Scope: ProcedureScope.Amend, Majority.DraftNotice: { } notice }
            && _rules.Page[AmendmentNotice].Certainty != Certainty.PleaseCheck
                ?
                [
                    .. _rules
                        .FiguresOf(notice)
                        .OfType<StatedLeadTime>()
                        .Where(period => _rules.Answering(AmendmentNotice).Contains(period.Source)),
                ]
                : [];

    /// <summary>Whether a length of time in the clause needs no step: it is no notice, or it is an end of a span.</summary>
    public bool IsSettled(NoticeLength length) =>
        HasNoNotice || All.Exists(due => due.Row.Times[0] is { Most: { } most } time && (length == most || length == time.Least));

    /// <summary>The sentences whose period is no time to hand in a motion of this kind.</summary>
    public IEnumerable<Excerpt> FindExemptions() =>
        from period in _rules.Periods
        group period by period.Source into same
        where !same.Any(IsForAnyMotion)
        select same.Key.Excerpt;

    private bool IsForAnyMotion(StatedLeadTime period) =>
        period.IsHandedIn
        && !period.Source.Excepted.Contains(vote.Matter)
        && _rules.Duties[period.Source][Duty.Convene] < DutyReader.Likely
        && _rules.Duties.Fit(period.Source, BodyIds.Members, vote.OnlyMeeting) >= DutyReader.Possible
        && !All.Exists(due => due.Kind == StepKind.Notice && due.Row.Times[0].Least.Days.Least >= period.Least.Days.Least);

    private StepKind? KindOf(StatedLeadTime period) =>
        _rules.Duties.DutyOf(period) switch
        {
            _ when Sure.Contains(period) => period.IsHandedIn ? StepKind.HandIn : StepKind.Notice,
            null => null,
            Duty.HandIn => StepKind.HandIn,
            Duty.Warn when vote.IsOusting => StepKind.Warning,
            _ => StepKind.Notice,
        };

    private bool IsOnThisVote(RuleSentence sentence)
    {
        if (vote.Power.Contains(sentence))
            return true;
        if (vote.IsOfThirdBody && !vote.Core.Contains(sentence))
            return false;
        return vote.Fit(sentence) >= DutyReader.Likely
            ? vote.IsOnTheWay(sentence)
            : vote.Core.Contains(sentence) && vote.Fit(sentence) > vote.FitToMeeting(sentence);
    }
}
