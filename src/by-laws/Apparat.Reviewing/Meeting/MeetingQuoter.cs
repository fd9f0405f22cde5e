namespace Apparat.Reviewing;

/// <summary>Gives a meeting all the words of the document that its screens show, so that it can be worked out without that document.</summary>
internal sealed class MeetingQuoter(RuleIndex rules, ResolvedMeetingRules meeting)
{
    private const int MostFurther = 4;

    /// <summary>So many words may stand between a number and "before".</summary>
    private const int WordsOfAUnit = 4;

    private readonly TopicQuoter _quoter = new(rules);
    private readonly WholeClauseReader _clauses = new(rules, meeting);

    public ResolvedMeetingRules Quote()
    {
        var quoted = meeting.WithEach(rule => WithForm(_clauses.AddTo(rule)));
        var shown = quoted.Deadlines.SelectMany(rule => rule.IsGiven ? rule.WholeClauses : rule.Quoted.Select(clause => clause.Words));
        return quoted with { OnOtherDays = [.. OnOtherDays().ExceptBy(shown.Select(words => words.Quote), one => one.Clause.Words.Quote)] };
    }

    private RuleRow WithForm(RuleRow rule)
    {
        if (rule.IsGiven || rule.Part == MeetingRuleKind.Tie)
            return rule;
        rule = rule with { Quoted = [.. _quoter.Quote(_quoter.SentencesOn(rule).Where(sentence => !IsOtherDeadline(sentence, rule)))] };
        return rule with { Form = new RuleFormFiller(rules, meeting, rule).Fill() };
    }

    private bool IsOtherDeadline(RuleSentence sentence, RuleRow rule) =>
        rule.Id == RuleIds.Notice
        && !sentence.Subjects.Contains(Subject.Notice)
        && !rules.Of(rule).Contains(sentence)
        && meeting.Deadlines.Any(other => rules.Of(other).Contains(sentence));

    private IEnumerable<DatedClause> OnOtherDays()
    {
        var month = meeting is { Kind: MeetingKind.Annual, Month: { } row } ? rules.Of(row) : [];
        var delivery = meeting.Delivery is { } service && !meeting.Deadlines.Any(rule => rule.IsGiven) ? rules.Of(service) : [];
        var due = rules.All.Where(sentence => IsUncountedDeadline(sentence) && sentence.Holder.For(meeting.Body) >= 0).Take(MostFurther);
        return
        [
            .. _quoter.Quote(month).Select(clause => new DatedClause("When must the meeting be held?", clause)),
            .. _quoter.Quote(delivery).Select(clause => new DatedClause("When does a notice count as given?", clause)),
            .. OnAmendment(),
            .. due.SelectMany(sentence => _quoter.Quote([sentence]))
                .Select(clause => new DatedClause(TopicQuestions.OtherDeadline, clause, CountsBack: true)),
        ];
    }

    // The clause on amending may set a period that no deadline of the meeting has.
    private IEnumerable<DatedClause> OnAmendment() =>
        meeting.Find(RuleIds.Amend)?.DraftNotice is { IsGiven: false } notice && meeting.Find(notice.Id) is null
            ? _quoter
                .Quote(rules.Of(notice).Take(1))
                .Select(clause => new DatedClause(TopicQuestions.Of(notice), clause, CountsBack: true, notice.Id))
            : [];

    // "On the four Sundays before the meeting", or "by 1 March".
    private static bool IsUncountedDeadline(RuleSentence sentence)
    {
        var words = sentence.Words.Tokens;
        var hasOtherUnit = words
            .Index()
            .Any(word =>
                word.Item is { Symbol: Token.Number, Period: null or { Kind: DayKind.Own } }
                && words.Skip(word.Index).Take(WordsOfAUnit + 1).ToArray() is var phrase
                && phrase.Has("before", "prior", "preceding")
                && !phrase.Has(Token.Length)
            );
        var hasFixedDay = words.Zip(words.Skip(1)).Any(pair => IsDay(pair.First, pair.Second) || IsDay(pair.Second, pair.First));
        return (hasOtherUnit && RuleSearch.NamesMeeting(sentence))
            || (hasFixedDay && sentence.Subjects.Overlaps([Subject.Notice, Subject.Nominate, Subject.Agenda, Subject.Annual]));

        static bool IsDay(Token number, Token month) =>
            number.Text is [>= '1' and <= '9', ..] and { Length: <= 4 } day
            && day.Count(char.IsDigit) <= 2
            && System.Globalization.DateTimeFormatInfo.InvariantInfo.MonthNames.Contains(month.Text);
    }
}
