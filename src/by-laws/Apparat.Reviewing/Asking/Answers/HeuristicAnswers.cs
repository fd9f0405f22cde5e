namespace Apparat.Reviewing.Asking;

/// <summary>The answer that the fixed rules give, before any model has weighed it.</summary>
internal static class HeuristicAnswers
{
    private const string NoAnswer = "Apparat cannot answer this itself. These passages come closest.";
    private const string NoRow = "The language model's reading has no rule on this. Check the document.";
    private const string NoPassage = "Apparat found no passage with these words. Try others.";
    private const string NoWords = "The document seems to be silent on this: it has none of the usual words for the subject.";

    /// <summary>It has a verdict only if no other likely reading of the question gives another.</summary>
    public static RuleAnswer To(Inquiry inquiry, RuleIndex rules)
    {
        var answer = OnOneReading(inquiry, rules) ?? None(inquiry, rules);
        return answer.Verdict is not null && inquiry.Rivals.FirstOrDefault(Disagrees) is { } other
            ? answer.Reserved($"That depends on what you mean. Another reading: {InquiryWording.Of(other, rules)} As it was understood:")
            : answer;

        bool Disagrees(Inquiry rival) =>
            rival.Kind != InquiryKind.Other && (OnOneReading(rival, rules)?.Verdict ?? answer.Verdict) != answer.Verdict;
    }

    /// <summary>The listed rule for the body, the meeting and the matter of a question.</summary>
    public static RuleRow FindRule(Inquiry inquiry, RuleIndex rules)
    {
        var rule = DecisionPicker.RowFor(inquiry, rules);
        return inquiry.Forum == Forum.Unknown && rule is { Sources: [], IsGiven: false }
            ? FindRule(inquiry with { Forum = Forum.Board }, rules)
            : rule;
    }

    public static RuleAnswer None(Inquiry inquiry, RuleIndex rules) =>
        rules.Book.IsReadByModel && inquiry.Kind != InquiryKind.Other
            ? new(NoRow)
            : new(rules.Closest(inquiry, double.Epsilon).Any() ? NoAnswer : NoPassage);

    /// <summary>The answers on subjects other than counts and notice, each with the name of its kind.</summary>
    public static IEnumerable<(string Kind, RuleAnswer Answer)> OnOtherSubjects(Inquiry inquiry, RuleIndex rules)
    {
        (string Kind, RuleAnswer? Answer)[] all =
        [
            ("page", PageAnswers.To(inquiry, rules)),
            ("term", TermLimitAnswers.To(inquiry, rules)),
            ("permission", PermissionAnswers.To(inquiry, rules)),
            ("right", EligibilityAnswers.To(inquiry, rules)),
            ("limit", QuantityAnswers.WithinLimit(inquiry, rules)),
            ("many", QuantityAnswers.HowMany(inquiry, rules)),
            ("more", QuantityAnswers.HowManyMore(inquiry, rules)),
        ];
        return all.Where(one => one.Answer is not null).Select(one => (one.Kind, one.Answer!));
    }

    /// <summary>Null unless there is a plain reason to call the document silent.</summary>
    public static RuleAnswer? Silence(Inquiry inquiry, RuleIndex rules) =>
        PageAnswers.Silence(inquiry, rules) ?? WithoutWords(inquiry, rules) ?? QuantityAnswers.NoSum(inquiry, rules);

    /// <summary>Null unless it is on a known subject, and the document has none of the words for that.</summary>
    public static RuleAnswer? WithoutWords(Inquiry inquiry, RuleIndex rules)
    {
        // In "who signs when we rent a hall?" the rent is only the occasion.
        var asked = PhraseList.Subjects.NamesIn([.. inquiry.Asking.TakeWhile((stem, at) => at == 0 || stem != "when")]);
        var subjects = inquiry
            .Subjects.Where(s => PhraseList.Subjects.IsMarked(s) && (asked.Contains(s) || s == inquiry.Matter || inquiry.Stems.Length == 0))
            .ToList();
        // In "what becomes of the dues if we disband?" the dues are not what is asked about.
        subjects.RemoveAll(subject => inquiry.Matter is Subject.Dissolve or Subject.Merge && subject != inquiry.Matter);
        // "Expense" names both pay and spending, so the document must have neither.
        var found = PhraseList.Subjects.In(inquiry.Stems, everyday: false).ToList();
        subjects.AddRange([
            .. found
                .Where(other => found.Exists(own => subjects.Contains(own.Entry) && (own.Start, own.End) == (other.Start, other.End)))
                .Select(other => other.Entry),
        ]);
        return rules.IsWhole && subjects.Count > 0 && !subjects.Exists(s => Array.Exists(rules.All, p => p.About(s) > 0))
            ? new RuleAnswer(NoWords, RuleAnswer.Silent) { IsPlain = inquiry.Matter is Subject.Dissolve or Subject.Merge }.RestingOn([])
            : null;
    }

    /// <summary>The same without a verdict, if the numbers of the question allow none.</summary>
    public static RuleAnswer Checked(RuleAnswer answer, Inquiry inquiry)
    {
        if (inquiry.Purpose is not null && answer.Verdict != RuleAnswer.Silent)
        {
            if (NumberMeaningAssignment.Contradiction(inquiry.Counts) is { } problem)
                return answer with { Text = $"These numbers do not fit: {problem}.", Verdict = null, Arithmetic = [] };
            if (!inquiry.Unplaced.IsEmpty && answer.CountedBy is not null)
                return answer with { Text = InquiryWording.Unplaced(inquiry), Verdict = null, Arithmetic = [] };
        }
        return answer;
    }

    private static RuleAnswer? OnOneReading(Inquiry inquiry, RuleIndex rules)
    {
        var answer = inquiry switch
        {
            { NeedsFigure: true } => new PlannerAnswers(inquiry, rules).Propose(FindRule(inquiry, rules)),
            { Kind: InquiryKind.Steps } => Steps(inquiry, rules),
            _ => OnOtherSubjects(inquiry, rules).Select(one => one.Answer).MinBy(one => one.Verdict is null),
        };
        return (answer ?? Silence(inquiry, rules)) is { } found ? Checked(found, inquiry) : null;
    }

    private static RuleAnswer? Steps(Inquiry inquiry, RuleIndex rules) =>
        Procedure.For(rules, inquiry) switch
        {
            { Steps: [_, ..] steps, Grounds: var grounds } => new($"To {InquiryWording.AimOf(inquiry)}:")
            {
                Steps = steps,
                Grounds = [.. grounds.Take(1)],
            },
            { Question: { } question, Grounds: var grounds } => new(question) { Grounds = [.. grounds.Take(1)] },
            _ => null,
        };
}
