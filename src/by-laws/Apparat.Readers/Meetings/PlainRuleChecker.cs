namespace Apparat.Readers;

/// <summary>
/// Tells the <see cref="Gate"/> which guessed rules of a meeting are not plain. A plain one names its subject, is for this body and this
/// kind of meeting, and has one figure. No other sentence gives another for the same case.
/// </summary>
internal sealed class PlainRuleChecker(RuleIndex rules, string body, MeetingKind? kind)
{
    private const double OtherBody = -0.5;
    private const int WordsToTheEvent = 8;

    private readonly RuleSearch _search = RuleSearch.At(rules, body, kind);
    private readonly Subject? _occasion = DecisionSubjects.Occasions.FirstOrNull(occasion => DecisionSubjects.KindOf(occasion) == kind);

    /// <summary>The rule itself if it is plain, and otherwise with its candidates.</summary>
    public RuleRow AddTo(RuleRow rule)
    {
        if (rule is { IsGiven: true } or { HasFigure: false } or { Part: MeetingRuleKind.Tie })
            return rule;
        var figures = rules.FiguresOf(rule);
        RuleRow[] own = rule.Times.Length > 1 ? [.. figures.Select(figure => _search.Fill(rule, [figure]))] : [rule];
        var others = figures
            .Take(1)
            .SelectMany(figure => Beside(figure, rule))
            .Concat(LongerNotices(rule))
            .Select(figure => _search.Fill(rule, [figure]));
        var candidates = own.Concat(others.Concat(rule.Rivals).Where(other => other.HasFigure && !HasOnlyFiguresOf(other, rule)))
            .DistinctBy(one => one.Words)
            .Select(one => one with { Rivals = [], DraftNotice = null, Others = [] })
            .ToList();
        var isPlain = candidates.Count == 1 && figures.Take(1).All(figure => StatesIt(figure, rule));
        return isPlain ? rule : rule with { Candidates = [.. candidates] };
    }

    private static bool HasOnlyFiguresOf(RuleRow other, RuleRow rule) =>
        other.Times.All(time => rule.Times.Any(own => own.Least.NominalDays == time.Least.NominalDays))
        && other.Readings.SelectMany(reading => reading.Tests).All(test => rule.States(test.Required));

    private bool StatesIt(StatedFigure figure, RuleRow rule) =>
        rule.Id.StartsWith(RuleIds.OfClause, StringComparison.Ordinal)
        || (
            HasFigure(figure)
            && NamesSubject(figure.Source, rule)
            && HasItsDay(figure, rule)
            && IsForBody(figure, rule)
            && IsForMeeting(figure.Source, rule)
        );

    // The page of rules may have an answer that its sentence does not spell out.
    private static bool HasFigure(StatedFigure figure) =>
        figure switch
        {
            { Place: not null } or StatedCount { Amount: { Number: 0 } or { Number: 1, OutOf: 1 } } => true,
            // The document says elsewhere what it means by that word.
            StatedCount when figure.Source.Passage.Quote.Contains("supermajority", StringComparison.OrdinalIgnoreCase) => true,
            StatedCount count => figure.Source.Passage.Tokens.Any(word => word.Counts.Any(one => one.Amount == count.Amount)),
            StatedLeadTime time => figure.Source.Passage.Tokens.Any(word => word.Period?.NominalDays == time.Least.NominalDays),
        };

    private static bool NamesSubject(RuleSentence sentence, RuleRow rule) =>
        rule switch
        {
            { Id: RuleIds.Notice } => (Names(sentence, Subject.Notice) || sentence.Says.Contains(StepPhrase.Summons))
                && !IsOnOtherMatter(sentence),
            { Part: MeetingRuleKind.Deadline } => rule.Id != RuleIds.OtherDeadline,
            { Id: RuleIds.Quorum } => Names(sentence, Subject.Quorum) || sentence.Cues.Contains(Cue.Presence),
            { Part: MeetingRuleKind.Request } => Names(sentence, Subject.Request) || Names(sentence, Subject.Call),
            { Part: MeetingRuleKind.Majority, IsInherited: false, Matter: { } matter } => sentence.AboutMatter(matter)
                >= RuleSentence.Clearly,
            { Id: RuleIds.Ordinary } => !IsOnOtherMatter(sentence),
            _ => true,
        };

    // A period may run back from anything, such as a nomination or the mailing of a ballot.
    private static bool HasItsDay(StatedFigure figure, RuleRow rule) =>
        rule is not { Part: MeetingRuleKind.Deadline, Id: not RuleIds.Notice }
        || RuleSearch.NamesMeeting(figure.Source)
        || (figure.Place is { } place && figure.Source.Words.Tokens.Skip(place).Take(WordsToTheEvent).ToArray().Has("election"));

    private static bool Names(RuleSentence sentence, Subject subject) => sentence.About(subject) >= RuleSentence.Clearly;

    private static bool IsOnOtherMatter(RuleSentence sentence) =>
        !sentence.Cues.Contains(Cue.AnyBusiness)
        && DecisionSubjects.Grave.Any(matter => sentence.About(matter) == 1)
        && !sentence.Subjects.Contains(Subject.Annual);

    // Without members, every meeting is the board's. Nominations go to the board, and are for the members' meeting.
    private bool IsForBody(StatedFigure figure, RuleRow rule)
    {
        var stated = rules.Requirements.FirstOrDefault(figure.IsReadingOf)?.Holder ?? figure.Holder;
        var isGeneral = rule.Id is RuleIds.Quorum or RuleIds.Notice or RuleIds.Ordinary;
        return !isGeneral
            || (body == BodyIds.Board && !rules.Page.HasMembers)
            || stated.For(body) > OtherBody
            || (stated.IsFurther && stated.Body == rules.Conference);
    }

    // "General meeting" covers every kind, and so does a list of two kinds. A regular meeting may be the annual one.
    private bool IsForMeeting(RuleSentence sentence, RuleRow rule)
    {
        if (rule.Part == MeetingRuleKind.Request || kind == MeetingKind.Adjourned)
            return true;
        if (sentence.Excepted.Contains(_occasion))
            return false;
        if (OccasionsOf(sentence) is not [var only] || only == _occasion || sentence.OnCounting.Contains(MeetingPhrase.EveryMeeting))
            return true;
        return kind switch
        {
            null => only != Subject.Special || rule.Id is not (RuleIds.Quorum or RuleIds.Notice or RuleIds.Ordinary),
            MeetingKind.Annual => only == Subject.Regular,
            _ => false,
        };
    }

    private static Subject[] OccasionsOf(RuleSentence sentence) =>
        Array.FindAll(DecisionSubjects.Occasions, occasion => sentence.About(occasion) == 1) is [_, ..] own
            ? own
            : Array.FindAll(DecisionSubjects.Occasions, occasion =>
                sentence.HeadingSubjects.Contains(occasion) && !sentence.Excepted.Contains(occasion)
            );

    // The other figures of its sentence. Where that tells cases apart, any figure counts, whatever it was taken for.
    private IEnumerable<StatedFigure> Beside(StatedFigure own, RuleRow rule)
    {
        var sentence = own.Source;
        var hasCases = sentence.Subjects.Overlaps(DecisionSubjects.Occasions) || sentence.Cues.Overlaps([Cue.Exception, Cue.LeavesOut]);
        var words = hasCases ? sentence.Words.Tokens : [];
        if (own is StatedLeadTime period)
            return rules
                .Periods.Where(other => other.Source == sentence)
                .Concat(
                    words
                        .Where(word => IsPeriodOfACase(word, sentence))
                        .Select(word => new StatedLeadTime(sentence, word.Period!.Value, null))
                )
                .Where(other => other.Least != period.Most);
        if (rule.Purpose is not { } purpose || (purpose == CountPurpose.Vote && rule.Id != RuleIds.Ordinary) || rule.NeedsCertainPeople)
            return [];
        var read = Array.FindAll(rules.Requirements, other => other.Source == sentence);
        var unplaced = words.Where(
            (word, at) => purpose == CountPurpose.Quorum && IsHeadcountOfACase(words, at) && !Array.Exists(read, other => other.Place == at)
        );
        return read.Where(other => other.Purpose == purpose && !other.IsSecondQuorum && other.Holder.For(body) > OtherBody)
            .Concat(unplaced.Select(word => new StatedCount(sentence, purpose, word.Count)));
    }

    // "Within six months" and "every twelve months" say when a meeting is held.
    private static bool IsPeriodOfACase(Token word, RuleSentence sentence) =>
        word.Period is { Kind: not DayKind.Months }
        && !PhraseList.Cues.NamesIn(sentence.Words.StemsAround(word)).Overlaps([Cue.PeriodOther, Cue.PeriodWithin, Cue.PeriodMost]);

    // "The quorum is 10 at a special meeting and 25 at the annual one."
    private static bool IsHeadcountOfACase(Token[] words, int at) =>
        words[at] is { Symbol: Token.Number or Token.Share, Count: not null }
        && words.At(at - 1) is "and" or "but" or "is" or "be" or "or" or ",";

    // A shorter notice elsewhere makes no date late, if the rule names this very meeting.
    private IEnumerable<StatedFigure> LongerNotices(RuleRow rule) =>
        from period in rule.Id == RuleIds.Notice && kind != MeetingKind.Adjourned ? _search.Periods : []
        let sentence = period.Source
        where period.Least.NominalDays > rule.Times.Max(time => time.Least.NominalDays) && !period.IsHandedIn
        where sentence.Subjects.Contains(Subject.Notice) && !DecisionSubjects.All.Any(matter => Names(sentence, matter))
        where period.Holder.For(body) > 0 && IsForMeeting(sentence, rule) && rules.Duties.DutyOf(period) == Duty.Notice
        where rules.Duties.Fit(sentence, body, _occasion) >= DutyReader.Likely
        select period;
}
