namespace Apparat.Readers;

/// <summary>Finds who else must agree before those in office can amend the rules, remove somebody or expel a member.</summary>
internal sealed class ConsentReader(DocumentRegister register, PassageIndex passages) : IWitness
{
    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter)
    {
        if (likeliest is not { Question: AmendmentConsent, Value.IsSilent: true })
            return [];
        return from power in arbiter[BoardAmends].Answer.Passages.Take(1)
            from approval in ApprovalsOf(power, RuleIds.Amend, BodyIds.Board).Take(1)
            select likeliest.Against(new(new(RoleOf(approval.Approver)), [approval.Sentence]), ProposedReading.Outright);
    }

    /// <summary>Notes on a power whose consent it may need. Any other row stays as it is.</summary>
    /// <param name="row">A row of the reading.</param>
    /// <param name="page">Its answers. What a person has said of the approval of an amendment stands.</param>
    public Row AddTo(Row row, RulesPage page)
    {
        if (row is not PowerRow { Id: RuleIds.Amend or RuleIds.Remove or RuleIds.Expel, Key.Body: not BodyIds.Members })
            return row;
        if ((row.Id == RuleIds.Amend && page[AmendmentConsent].IsGiven) || passages.Of(row.Sources) is not [var power, ..])
            return row;
        if (ApprovalsOf(power, row.Id, row.Key.Body).FirstOrDefault() is not { } approval)
            return row;
        var unnamed = row.Conditions.Where(one => one.Kind == ConditionKind.PossibleConsent).ToList();
        var sentences = unnamed.SelectMany(one => one.Sources).Prepend(approval.Sentence.Excerpt).Distinct();
        var consent = RowCondition.PossibleConsent([.. sentences]) with { Approver = ApprovalFinder.NameIn(approval.Approver) };
        return row with { Conditions = row.Conditions.RemoveRange(unnamed).Add(consent) };
    }

    private IEnumerable<Approval> ApprovalsOf(Passage power, string decision, string holder) =>
        from sentence in SentencesOn(power, decision)
        from approver in ApprovalFinder.ApproversIn(sentence.Tokens)
        let parties = register.PartiesIn(approver)
        let isSomebody = parties.Count > 0 || approver.Any(word => word.IsCapital || word.Is(WordClass.Somebody))
        let isOwnVote = parties.SetEquals([holder])
        // A vote of the members on an amendment has a row of its own.
        let hasOwnRow = decision == RuleIds.Amend && parties.Contains(BodyIds.Members)
        where isSomebody && !isOwnVote && !hasOwnRow
        select new Approval(sentence, approver);

    // The sentence of a power, the next one in its clause, and those nearby that speak of the same decision.
    private IEnumerable<Passage> SentencesOn(Passage power, string decision)
    {
        var topic = decision switch
        {
            RuleIds.Amend => TopicPhrase.Change,
            RuleIds.Expel => TopicPhrase.Expulsion,
            _ => TopicPhrase.Removal,
        };
        var nearby = passages.SectionOf(power.Excerpt).Append(passages.After(power)).OfType<Passage>();
        var onSameDecision = nearby.Where(near => near.Words.Find(PhraseList.Topics).Contains(topic));
        return new[] { power, passages.Beside(power, 1) }.OfType<Passage>().UnionBy(onSameDecision, one => one.Id);
    }

    private string RoleOf(Token[] approver) =>
        register.MentionsIn(approver) is [_, ..] ? BodyIds.Committee
        : register.PartiesIn(approver).ToList() is [(BodyIds.Chair or BodyIds.Officer) and var office] ? office
        : BodyIds.Outside;

    private sealed record Approval(Passage Sentence, Token[] Approver);
}
