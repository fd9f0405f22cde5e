namespace Apparat.Reviewing;

/// <summary>Chooses the one or two clauses that may answer a topic. The reader's guess only puts them in order.</summary>
internal sealed class TopicQuoter(RuleIndex rules)
{
    private const int MostClauses = 2;

    /// <summary>Of a longer clause, only the paragraph with its list is quoted.</summary>
    private const int LongestClause = 200;

    private readonly Dictionary<RuleSentence, (NumberedClause Clause, List<RuleSentence> Sentences)> _quoted = [];

    private ILookup<string?, RuleSentence> Items => field ??= rules.All.ToLookup(item => item.Sentence.Sentence.LeadIn?.Id);

    /// <summary>The whole clauses of the first sentences that lie in different ones.</summary>
    public List<NumberedClause> Quote(IEnumerable<RuleSentence> likeliestFirst)
    {
        var (clauses, shown) = (new List<NumberedClause>(), new HashSet<RuleSentence>());
        foreach (var sentence in likeliestFirst.Where(one => !shown.Contains(one) && !one.Excerpt.IsOfContents))
        {
            var whole = _quoted.GetOrAdd(sentence, WholeOf);
            clauses.Add(whole.Clause);
            shown.UnionWith(whole.Sentences);
            if (clauses.Count == MostClauses)
                break;
        }
        return clauses;
    }

    /// <summary>The sentences that may give a rule of a meeting, the likeliest first.</summary>
    public IEnumerable<RuleSentence> SentencesOn(RuleRow rule)
    {
        var own = rules.Of(rule.Candidates.Concat(rule.Rivals).Prepend(rule).SelectMany(one => one.Sources));
        var question = (rule.Key with { Case = rule.Id == RuleIds.Notice ? MeetingKind.Annual : null }).Question;
        var learned = question is { } asked ? rules.Of(rules.Page.LikelyOn(asked)) : [];
        var named = rules.Of(rule.Others).Concat(rules.All).Where(sentence => IsOnItsSubject(sentence, rule));
        named = named.Where(sentence => MayBeFor(sentence, rule.Key.Body));
        return own.Concat(learned)
            .Concat(rule.Id == RuleIds.Elect ? OnElection(rule.Key.Body, named) : OnHolder(rule).Take(1).Concat(named));
    }

    // The rules may give the decision to another body, or name no majority for it.
    private IEnumerable<RuleSentence> OnHolder(RuleRow rule)
    {
        RuleQuestion[] questions = rule.Id switch
        {
            RuleIds.Amend => [MembersAmend, BoardAmends],
            RuleIds.Remove => [MembersRemove, BoardRemoves],
            RuleIds.Expel => [ExpelledBy],
            _ => [],
        };
        return BodyIds.IsMain(rule.Key.Body) ? questions.SelectMany(rules.Answering) : [];
    }

    // Many sentences speak of some election or appointment. The votes that win mostly stand near the one on who elects.
    private IEnumerable<RuleSentence> OnElection(string body, IEnumerable<RuleSentence> named)
    {
        var question = body == BodyIds.Board && rules.Page.HasMembers ? ChairChosenBy : BoardChosenBy;
        var electing = rules.Of(BodyIds.IsMain(body) ? rules.Page.LikelyOn(question) : []).ToList();
        var near = named.Where(sentence => electing.Exists(one => one.Terms.Section == sentence.Terms.Section));
        return near.Concat(electing.Take(1)).Concat(named).Concat(electing);
    }

    private bool MayBeFor(RuleSentence sentence, string body) =>
        !sentence.IsFragment
        && (BodyIds.IsMain(body) ? !rules.Page.HasMembers || sentence.Holder.For(body) >= 0 : sentence.Holder.Body == body);

    private static bool IsOnItsSubject(RuleSentence sentence, RuleRow rule) =>
        rule switch
        {
            { Id: RuleIds.Notice } => sentence.Subjects.Contains(Subject.Notice)
                && sentence.Words.Tokens.Any(word => word.Period is not null),
            { Id: RuleIds.Quorum } => sentence.Subjects.Contains(Subject.Quorum) && HasCount(sentence),
            { Id: RuleIds.Request } => sentence.Subjects.Contains(Subject.Request) && HasCount(sentence),
            { Id: RuleIds.Ordinary } => rule.Others.Contains(sentence.Excerpt) && !sentence.Subjects.Overlaps(DecisionSubjects.Grave),
            { Part: MeetingRuleKind.Majority, Matter: { } matter } => sentence.Subjects.Contains(matter)
                && sentence.AboutMatter(matter) >= RuleSentence.Clearly
                && (sentence.Subjects.Overlaps([Subject.Vote, Subject.Resolution]) || rule.Others.Contains(sentence.Excerpt)),
            _ => false,
        };

    private static bool HasCount(RuleSentence sentence) => sentence.Words.Tokens.Any(word => word.Count is not null);

    private (NumberedClause Clause, List<RuleSentence> Sentences) WholeOf(RuleSentence own)
    {
        var sentences = WholeClause.Of(own, rules).ToList();
        if (sentences.Sum(sentence => sentence.Sentence.Text.AsSpan().Count(' ') + 1) > LongestClause)
            sentences = sentences.FindAll(other => ReferenceEquals(own.Sentence.Clause, other.Sentence.Clause));
        sentences = [.. sentences.Union(LeadInOf(own)).SelectMany(WithItems).Distinct().OrderBy(sentence => sentence.Index)];
        return (NumberMarker.Mark(WholeClause.Quote(own, sentences)), sentences);
    }

    private IEnumerable<RuleSentence> WithItems(RuleSentence leadIn) => Items[leadIn.Sentence.Id].Prepend(leadIn);

    private IEnumerable<RuleSentence> LeadInOf(RuleSentence item) =>
        item.Sentence.Sentence.LeadIn is { } leadIn ? rules.Of([item.Excerpt with { Id = leadIn.Id }]) : [];
}
