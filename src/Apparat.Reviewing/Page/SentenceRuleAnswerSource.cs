using Apparat.Importing;
using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Page;

/// <summary>A rule of a sentence, with what it answers to a question of the page.</summary>
internal sealed record SentenceRuleWithAnswer(DraftSentence Sentence, Rule Rule, PageAnswerOfRule Claim);

/// <summary>Offers the answers that the rules of the sentences give: those that the frames read, and those that the user chose.</summary>
internal sealed class SentenceRuleAnswerSource(RoleNames names, PageToScenario rules, RulesPageBuilder reader)
{
    /// <summary>The line of the page with the readings that the user chose for single sentences.</summary>
    public PageFact AddChosen(PageFact fact, List<SentenceRuleWithAnswer> claims, Func<string, bool> isChosen)
    {
        if (fact.Question is HasMembers or BoardSize or BoardTerm)
            return fact;
        if (AnswerOf(fact, claims.FindAll(c => c.Sentence.IsChosen)) is { } chosen)
            return RuleResolver.Weigh(fact, new(chosen, AnswerOrigin.Chosen, Certainty.Confirmed));
        return IsOverruled(fact.Answer) ? RuleResolver.Strike(fact, IsOverruled, AnswerOrigin.Guess) : fact;

        // The user has read its sentence otherwise, or has set it aside.
        bool IsOverruled(PageAnswer answer) =>
            answer.Passages is [var deciding, ..] && isChosen(deciding.Id) && rules.Of(fact.Question, answer) is not null;
    }

    /// <summary>What the frames answer; null if that is nothing, or what the page has already.</summary>
    public OfferedAnswer? Offer(PageFact fact, List<SentenceRuleWithAnswer> claims)
    {
        var agreeing = claims.Count(c => rules.Agree(c.Claim, fact.Question, fact.Answer));
        if ((fact.Question.Kind == AnswerKind.Who ? agreeing == claims.Count : agreeing > 0) || AnswerOf(fact, claims) is not { } read)
            return null;
        if (agreeing > 0 || !IsOutright(read, fact))
            return new(read, AnswerOrigin.Frame);
        // Only the word "quorum" would have led the learned reader to it, so its silence says nothing against the rule.
        return new(
            read,
            AnswerOrigin.Outright,
            fact.Question == MembersQuorum && claims.Count == 1 ? Certainty.Sure : Certainty.PleaseCheck
        );
    }

    // The learned reader may infer from a sentence on one body what another sentence says outright of the other. It has seen few documents
    // that set a quorum without that word. Of two periods, the longer is the safe one.
    private bool IsOutright(PageAnswer read, PageFact fact) =>
        (fact.Question, read.Value.Text) switch
        {
            (ChairChosenBy, AnswerRoles.Board or AnswerRoles.Members) => read.Names(names.Chair) && !fact.Answer.Names(names.Chair),
            (MembersQuorum, _) => fact.Answer.Value.IsSilent && !read.Names("quorum"),
            (AmendmentNotice, var days) => fact.Certainty != Certainty.Sure
                && AnswerParser.Whole(days) > AnswerParser.Whole(fact.Answer.Value.Text),
            _ => false,
        };

    private PageAnswer? AnswerOf(PageFact fact, List<SentenceRuleWithAnswer> claims)
    {
        claims =
        [
            .. claims.Where(c => c.Rule is not Coopts || claims.TrueForAll(other => other.Rule is Coopts) && fact.Answer.Value.IsSilent),
        ];
        claims =
            fact.Question.Kind == AnswerKind.Who ? claims : [.. claims.OrderBy(c => AnswerParser.ShareIn(c.Claim.Answer) ?? 1).Take(1)];
        claims = claims.FindAll(c => c.Claim.Answer == AnswerRoles.Deputy) is [_, ..] deputies ? deputies : claims;
        return CanonicalAnswer.Parse(fact.Question, string.Join('+', claims.Select(c => c.Claim.Answer))) is { } value
            ? reader.Answer(
                fact.Question,
                value,
                [.. claims.Select(c => reader.Passages.WithId(c.Sentence.Source.Id)).OfType<Passage>().Distinct()]
            )
            : null;
    }
}
