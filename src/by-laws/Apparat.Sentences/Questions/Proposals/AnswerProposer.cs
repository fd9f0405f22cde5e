namespace Apparat.Sentences;

/// <summary>Lists the answers that one sentence could give to one question, each with the signs for it.</summary>
internal sealed class AnswerProposer(RuleQuestion question, SentenceTerms passage, DocumentTerms document, DocumentTraits traits)
{
    private readonly Dictionary<string, Features> _wordings = [];

    public RuleQuestion Question => question;
    public SentenceTerms Passage => passage;
    public DocumentTerms Document => document;
    public DocumentTraits Traits => traits;

    /// <summary>The role that the question is about, where the board and the members have one each.</summary>
    public string Owner => question.IsAbout("board") ? "board" : "members";

    /// <summary>Whether the same could be asked of the other of those two bodies.</summary>
    public bool HasRival =>
        question.Kind is AnswerKind.Vote or AnswerKind.Amount || question is RuleQuestion.MembersProxies or RuleQuestion.NoticeDays;

    public IEnumerable<ModelCandidate<CanonicalAnswer>> All() =>
        question.Kind switch
        {
            AnswerKind.YesNo => YesOrNo(),
            AnswerKind.Who => RoleProposer.Of(this),
            AnswerKind.Vote => QuantityProposer.Votes(this),
            AnswerKind.Amount => QuantityProposer.Amounts(this),
            AnswerKind.Days => QuantityProposer.Days(this),
            AnswerKind.Months => QuantityProposer.Months(this),
            _ => BoardSizeProposer.Of(this),
        };

    /// <summary>An answer that was found in some way. What is learned of its signs is shared by the questions of one kind.</summary>
    public ModelCandidate<CanonicalAnswer> Propose(CanonicalAnswer answer, string way, IEnumerable<string> signs, params Features[] shared)
    {
        var isRead = passage.Readings.Any(r => r.Rule.Any(t => (t.IsVote || t.Value > 0) && t.Amount == answer));
        var own = Describe(signs).Add($"{question.Id} is {answer}").Add($"{question.Id} by {way}").Add($"{question.Kind} by {way}");
        return new(answer, [own.Add($"{question.Kind} read {isRead}"), .. shared]);
    }

    public Features Describe(IEnumerable<string> signs)
    {
        var keys = signs.Select(Features.Key).Distinct().ToList();
        return new Features().Add(question.Id, keys, 0.4).Add(question.Kind.ToString(), keys, 0.4);
    }

    /// <summary>The whole wording of the sentence as a sign for one sort of answer.</summary>
    public Features Wording(string sort)
    {
        if (_wordings.TryGetValue(sort, out var known))
            return known;
        var context = $"{question.Id} {sort}";
        var signs = new Features()
            .AddBag(context, passage.Bag, 1.8)
            .Add($"{context} class", passage.Classes, 0.2)
            .Add($"{context} cue", passage.Cues, 0.2)
            .Add($"{context} act", SentenceFeatures.Acts(passage).Concat(SentenceFeatures.Readings(passage)).Distinct(), 0.25);
        foreach (var (name, value) in traits.Measures)
            signs.Add($"{context} {name}", value * 0.5);
        return _wordings[sort] = signs;
    }

    /// <summary>The words around some terms.</summary>
    public IEnumerable<string> Around(ReaderTerm[] terms, int first, int last)
    {
        var party = terms.Within(last + 1, last + 9).FirstOrDefault(t => t.Role is not null);
        var (before, after) = (Topic(terms[..first].Reverse()), Topic(terms[(last + 1)..]));
        return
        [
            $"after {terms.At(first - 1)}",
            $"after {terms.At(first - 2)} {terms.At(first - 1)}",
            $"before {terms.At(last + 1)}",
            $"before {terms.At(last + 1)} {terms.At(last + 2)}",
            $"of {party.Word}",
            $"of owner {(party.Role is null ? null : party.Role == Owner)}",
            $"topic before {before}",
            $"topic after {after}",
            $"own topic {before == question.Topic} {after == question.Topic}",
            .. terms.Within(first - 5, first).Select(t => $"left {t.Word}"),
            .. terms.Within(last + 1, last + 6).Select(t => $"right {t.Word}"),
        ];

        static string? Topic(IEnumerable<ReaderTerm> terms) =>
            terms.Select(t => t.Topic).FirstOrDefault(topic => topic is not (null or "vote"));
    }

    private IEnumerable<ModelCandidate<CanonicalAnswer>> YesOrNo()
    {
        var terms = passage.Whole;
        var denied = terms
            .PlacesOf(t => t.Word is "no" or "not" or "without" or "nor")
            .SelectMany(at => terms.Within(at + 1, at + 6))
            .ToList();
        string[] signs = [$"denies {denied.Count > 0}", .. denied.Select(t => $"not {t.Word}")];
        foreach (var answer in new[] { "yes", "no" })
            yield return Propose(new(answer), "wording", signs.Select(sign => $"{answer} {sign}"), Wording(answer));
    }
}
