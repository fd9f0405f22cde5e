namespace Apparat.Reviewing.Asking;

/// <summary>Tells whether a rule is about the very decision that is asked about, and whether another one may be.</summary>
internal static class RuleScopeChecker
{
    // A word that so few sentences have names one decision.
    private const int MostUses = 4;

    // Below this, the product of two forum scores shows that one is the board's and the other the members'.
    private const double OtherBody = -0.3;

    /// <summary>Whether a sentence has the matter or a rare word of the question, and the clause of a rule has not.</summary>
    public static bool NamesCase(RuleSentence sentence, Inquiry asked, RuleRow unlike, RuleIndex rules) =>
        !IsOnOtherMatter(sentence, asked)
        && asked.Topics.Any(topic =>
            !rules.Of(unlike).Any(p => topic.Overlaps(p.Keys))
            && topic
                .Intersect(sentence.OwnKeys)
                .Any(key => key == PassageSearch.KeyOf(asked.Matter) || !rules.All.Where(p => p.OwnKeys.Contains(key)).Skip(MostUses).Any())
        );

    /// <summary>Whether a majority is for another body or decision: that for amendments does not decide a dismissal.</summary>
    public static bool IsForeign(RuleRow rule, Inquiry asked, RuleIndex rules)
    {
        if (
            rule is not { Part: MeetingRuleKind.Majority, IsGiven: false }
            || rules.FiguresOf(rule) is not [{ Source: var source } figure, ..]
            || HeuristicAnswers.FindRule(asked, rules).Sources.Contains(source.Excerpt)
        )
            return false;
        var sharesWords = asked.Topics.Any(topic => topic.Overlaps(source.Keys) || source.Before.Any(p => topic.Overlaps(p.OwnKeys)));
        // More than a majority is for the business that its sentence names.
        if (
            asked.Matter is null
            && figure.AsAnswer.Text != "majority"
            && !NamesCase(source, asked, HeuristicAnswers.FindRule(asked, rules), rules)
            && !source.Cues.Contains(Cue.AnyBusiness)
            && source.Subjects.Overlaps(DecisionSubjects.All)
        )
            return true;
        var isLikely = asked.Ranks?[source] > 2 * SentenceRelevance.Likely;
        return (figure.ForumScore * asked.ForumScore <= -1 && !asked.WantsNumber)
            || (
                !source.Cues.Contains(Cue.AnyBusiness)
                && (
                    IsOnOtherMatter(source, asked)
                        ? !isLikely || asked.Subjects.Overlaps(DecisionSubjects.Grave)
                        : !isLikely && !sharesWords
                )
            );
    }

    /// <summary>The one majority that names what is decided, such as "the Minister". A rule for all business gives way to it.</summary>
    public static RuleRow? FindSpecial(RuleRow rule, Inquiry asked, RuleIndex rules) =>
        rule is { Part: MeetingRuleKind.Majority }
        && rules.Of(rule) is [var general, ..]
        && (!rule.IsGiven || rule.Id == RuleIds.Ordinary)
        && general.Cues.Contains(Cue.AnyBusiness)
        && !general.Subjects.Contains(asked.Matter)
        && NamedBy(asked, rule, rules).ToList() is [{ Readings: [{ Tests: [{ Amount.IsShare: true } test] }, ..] } special]
        && !rule.States(test.Required)
            ? special
            : null;

    /// <summary>The row to count by. The learned model may pick another decision than the listed one, but no other figure for the same.</summary>
    public static RuleRow Settle(RuleRow chosen, Inquiry asked, RuleIndex rules)
    {
        var (listed, rows) = (HeuristicAnswers.FindRule(asked, rules), rules.Decisions(asked).Rows);

        if (!listed.IsGiven && !rows.Any(row => row.HasFigureOf(listed)) && asked.Matter != Subject.Adjourn)
            return chosen;
        if (listed.HasFigureOf(chosen))
            return listed;
        var isOtherDecision =
            chosen.IsGiven
            || rows.Any(row => row.HasFigureOf(chosen))
            || rules.Of(chosen).Take(1).Any(source => NamesCase(source, asked, listed, rules));
        return isOtherDecision ? chosen : listed;
    }

    /// <summary>The other rows whose sentences name the very case of a question.</summary>
    public static IEnumerable<RuleRow> NamedBy(Inquiry asked, RuleRow unlike, RuleIndex rules) =>
        from figure in rules.Requirements.DistinctBy(figure => (figure.Source, figure.Place))
        where figure.Purpose == unlike.Purpose && !figure.IsSecondQuorum && figure.ForumScore * asked.ForumScore > OtherBody
        where asked.Ranks?[figure.Source] > SentenceRelevance.Possible && NamesCase(figure.Source, asked, unlike, rules)
        let row = DecisionPicker.RowOf(figure, unlike.Part, asked, rules.Decisions(asked))
        where row is not null
        select row;

    private static bool IsOnOtherMatter(RuleSentence source, Inquiry asked) =>
        DecisionSubjects.Grave.Where(matter => source.About(matter) == 1).ToList() is [_, ..] own
        && !own.Exists(matter =>
            asked.Subjects.Contains(matter)
            || (matter is Subject.Remove or Subject.Expel && asked.Matter is Subject.Remove or Subject.Expel or Subject.Discipline)
        );
}
