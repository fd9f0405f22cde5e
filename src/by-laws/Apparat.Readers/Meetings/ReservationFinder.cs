namespace Apparat.Readers;

/// <summary>Finds what a person who confirms the figure of a majority has not yet said. It only asks, so a wrong find costs one answer.</summary>
internal sealed class ReservationFinder(RuleIndex rules, ResolvedMeetingRules meeting)
{
    private const double OtherBody = -0.5;

    private readonly RuleSearch _search = RuleSearch.At(rules, meeting.Body, meeting.Case);

    private readonly VoteLimitFinder _limits = new(rules);

    private List<RuleRow> GivenRules =>
        field ??= [.. rules.Book.Meetings.Append(meeting).SelectMany(one => one.Rows).Where(row => row.IsGiven)];

    // A language model has read the whole document, and has listed each decision.
    private List<IGrouping<RuleSentence, StatedCount>> Unassigned =>
        field ??= rules.Book.IsReadByModel
            ? []
            : [.. rules.Requirements.Where(figure => SetsMajority(figure) && !IsAssigned(figure)).GroupBy(figure => figure.Source)];

    // A language model has read the whole document, so none of its sentences is left over.
    private List<RuleSentence> Open =>
        field ??= rules.Book.IsReadByModel
            ? []
            : [.. rules.All.Where(_search.MayConcern).Except(GivenRules.SelectMany(row => rules.Of(row)))];

    // A majority that was read, for this body or another, is weighed by its figure. A protected rule has a question of its own.
    private List<RuleSentence> Limits =>
        field ??= [
            .. _limits
                .Among(Open)
                .Except(rules.Requirements.Where(IsWeighed).Select(figure => figure.Source))
                .Except(meeting.Entrenchment is { IsEntrenched: true } protection ? rules.Of(protection).Take(1) : []),
        ];

    private List<Reservation> OnFacts => field ??= [.. new VoteFactQuestions(rules, meeting, Open).All()];

    public RuleRow AddTo(RuleRow rule)
    {
        if (rule is not { Part: MeetingRuleKind.Majority, HasFigure: true })
            return rule;
        var limits = LimitsBeside(rule);
        return rule with
        {
            Reservations = [.. OnOccasion(rule), .. OnSecondVote(rule), .. OnFacts],
            Unassigned = [.. Unassigned.Where(one => MayReplace(one.Key, rule)).SelectMany(one => AsRules(one, rule))],
            OtherLimits = [.. limits.Where(one => _limits.BearsOn(one, rule)).Select(one => one.Excerpt)],
            LimitsOnSomeMotions = [.. limits.Where(one => _limits.DependsOnWords(one, rule)).Select(one => one.Excerpt)],
        };
    }

    private static bool AreOneParagraph(RuleSentence one, RuleSentence other) =>
        ReferenceEquals(one.Sentence.Clause, other.Sentence.Clause);

    private static bool IsOrdinaryOfThisMeeting(RuleRow rule) => rule is { Id: RuleIds.Ordinary, Key.Case: not null, IsDraft: false };

    private bool IsGiven<T>(RuleRow rule)
        where T : WayRow => rules.Book.Rows.OfType<T>().Any(row => row.IsGiven && row.Body == rule.Key.Body && row.Way == rule.Id);

    private IEnumerable<Reservation> OnOccasion(RuleRow rule)
    {
        List<RuleSentence> own = [.. rules.Of(rule).Take(1)];
        // In a sentence on all business with several majorities, the kind of meeting may belong to another one.
        var hasCases = rule.Id == RuleIds.Ordinary && rules.Requirements.Count(figure => own.Contains(figure.Source)) > 1;
        if (rules.Book.IsReadByModel || IsGiven<OccasionRow>(rule) || IsOrdinaryOfThisMeeting(rule) || hasCases)
            yield break;
        var kinds = NamedOccasions.In(own).Select(occasion => occasion.AsMeeting()).ToList();
        if (kinds is [] || meeting.IsOneOf(kinds) != false)
            yield break;
        var named = Writing.List(kinds.Select(kind => $"{kind}".ToLowerInvariant()), "or");
        yield return new(
            Reservation.OnOccasion,
            $"Does this rule hold only at {Inflection.Article(named)} {named} meeting, which this is not?",
            [own[0].Excerpt]
        );
    }

    private IEnumerable<Reservation> OnSecondVote(RuleRow rule)
    {
        const string Question = "Does it still need a vote at another meeting";
        if (rule.Conditions.FirstOrDefault(condition => condition.Kind == ConditionKind.Meetings) is { } given)
            return [new(Reservation.OnSecondVote, $"{Question}?", given.Sources)];
        if (rules.Book.IsReadByModel || IsGiven<RepeatRow>(rule))
            return [];
        return from own in rules.Of(rule).Take(1)
            from sentence in rules
                .Around(own, 1)
                .Where(near => near == own || FollowsUp(near, own))
                .Where(VoteLimitFinder.NamesSecondMeeting)
                .Take(1)
            select new Reservation(Reservation.OnSecondVote, $"{Question}: {Reservation.Quoted([sentence.Excerpt])}?", [sentence.Excerpt]);

        bool FollowsUp(RuleSentence next, RuleSentence own) =>
            rule.Id != RuleIds.Ordinary && next.Index > own.Index && AreOneParagraph(next, own);
    }

    // A consent that the reader only suspects is told beside the result, and nobody has been asked about it.
    private List<RuleSentence> LimitsBeside(RuleRow rule)
    {
        var asked = rule with { Conditions = rule.Conditions.RemoveAll(condition => condition.Kind == ConditionKind.PossibleConsent) };
        var ownLists = rules.Of(rule).Select(OpeningOf).ToHashSet();
        return Limits.FindAll(one =>
            !IsShownWith(asked, one) && !ownLists.Contains(OpeningOf(one)) && (rule.Id != RuleIds.Ordinary || !IsOnOtherDecision(one, rule))
        );
    }

    // A list is quoted whole with its rule.
    private static string OpeningOf(RuleSentence item)
    {
        var sentence = item.Sentence.Sentence;
        while (sentence.LeadIn is { } leadIn)
            sentence = leadIn;
        return sentence.Id;
    }

    private bool IsWeighed(StatedCount figure) =>
        figure.Purpose == CountPurpose.Vote && (SetsMajority(figure) || IsAssigned(figure) || !IsForThisBody(figure));

    private bool SetsMajority(StatedCount figure)
    {
        var isOfVotes = figure.Cues.Contains(Cue.UseVote) || figure.Source.Subjects.Contains(Subject.Vote);
        var isLargeEnough = figure.Amount is not { IsShare: true } share || 2L * share.Number >= share.OutOf;
        return figure.Purpose == CountPurpose.Vote
            && (
                isOfVotes
                || figure.NamesPeople
                || figure.Of is MajorityBase.Present or MajorityBase.Voting
                || figure.Amount is null or { Number: 1, OutOf: 1 }
            )
            && (isLargeEnough || figure.IsRejection)
            && IsForThisBody(figure)
            && RuleSearch.Decides(figure)
            && !figure.Source.Subjects.Contains(Subject.Unmet);
    }

    // Without members, every meeting is the board's.
    private bool IsForThisBody(StatedCount figure) =>
        figure.Holder.IsFurther
            ? figure.Holder.Body == (meeting.Conference is null ? meeting.Body : rules.Conference)
            : BodyIds.IsMain(meeting.Body) && (!rules.Page.HasMembers || figure.Holder.For(meeting.Body) > OtherBody);

    // A sentence may give a quorum and a majority, and to confirm the first assigns only its own figure.
    // A rule that was typed without a clause is that of a sentence with its name and its figure.
    private bool IsAssigned(StatedCount figure) =>
        GivenRules.Exists(row =>
            rules.Of(row).Contains(figure.Source)
                ? row.Part == MeetingRuleKind.Majority || !row.HasFigure || HasFigure(row, figure)
                : row.Sources.IsEmpty && HasFigure(row, figure) && ParsedText.Of(row.Title).Stems.All(figure.Source.Stems.Contains)
        );

    private static bool HasFigure(RuleRow row, StatedCount figure) => figure.Count is { } count && row.States(count);

    private bool MayReplace(RuleSentence sentence, RuleRow rule)
    {
        var isOverruled = IsOrdinaryOfThisMeeting(rule) && new UncitedFigureChecker(rules, meeting, _search).IsForThisCase(sentence);
        return !IsShownWith(rule, sentence) && !isOverruled && !IsOnOtherDecision(sentence, rule);
    }

    private bool IsShownWith(RuleRow rule, RuleSentence sentence) =>
        rule.AllSources.Concat(rule.NotCounted).Any(source => source.Id == sentence.Passage.Id)
        || (!rule.MayNeedMore && rules.Of(rule).Any(own => AreOneParagraph(own, sentence)));

    // A sentence that names a usual decision has assigned itself, and the words of a motion tell whether it may be of that kind.
    private static bool IsOnOtherDecision(RuleSentence sentence, RuleRow rule)
    {
        var matters = Array.FindAll(DecisionSubjects.All, matter => sentence.AboutMatter(matter) >= RuleSentence.Clearly);
        if (matters.Contains(rule.Matter))
            return false;
        return rule.Matter switch
        {
            Subject.Elect => true,
            Subject.Remove or Subject.Expel or Subject.Dissolve => matters is not [],
            _ => matters.Intersect(RuleSearch.CommonMatters).Any() && !sentence.Subjects.Overlaps(VoteLimitFinder.OfMoney),
        };
    }

    private IEnumerable<RuleRow> AsRules(IEnumerable<StatedCount> figures, RuleRow beside) =>
        from figure in figures
        let isOnSameMatter = beside.Id == RuleIds.Ordinary || _limits.BearsOn(figure.Source, beside)
        select _search.Fill(_search.Draft(RuleIds.Ordinary, MeetingRuleKind.Majority), [figure]) with
        {
            Matters = isOnSameMatter ? [beside.Id] : [],
        };
}
