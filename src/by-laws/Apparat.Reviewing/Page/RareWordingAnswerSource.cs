using Apparat.Model;

namespace Apparat.Reviewing.Page;

/// <summary>Offers the answers that <see cref="RareWordings"/> give. The learned reader has seen too few of those to learn them.</summary>
internal sealed class RareWordingAnswerSource(PassageIndex passages, AnswerDetailReader details, RoleNames names, string title)
{
    private (Passage Definition, int Part, int Whole)? Supermajority =>
        passages.With(words => RareWordings.SupermajorityIn(words) is not null).FirstOrDefault() is { } found
        && RareWordings.SupermajorityIn(found.Tokens) is var (part, whole)
            ? (found, part, whole)
            : null;

    /// <param name="read">The answers of the learned reader.</param>
    /// <param name="hasMembers">Whether the user has confirmed that there are voting members besides the board.</param>
    public List<PageFact> AddTo(IEnumerable<PageFact> read, bool hasMembers)
    {
        var facts = read.Select(fact => RuleResolver.Weigh(fact, Offer(fact))).ToList();

        facts[(int)AmendmentConsent] = RuleResolver.Weigh(facts[(int)AmendmentConsent], OfferConsent(facts));
        return !hasMembers && passages.With(RareWordings.MakesDirectorsTheOnlyMembers).FirstOrDefault() is { } sole
            ? facts.ConvertAll(fact => RuleResolver.Weigh(fact, OfferWithoutMembers(fact, facts, sole)))
            : facts;
    }

    private OfferedAnswer? Offer(PageFact fact) =>
        fact.Answer.Passages is [var deciding, ..] ? OfferInstead(fact, deciding) : OfferAgainstSilence(fact.Question);

    private OfferedAnswer? OfferAgainstSilence(RuleQuestion question) =>
        question switch
        {
            BoardChosenBy when passages.With(RareWordings.LetsTheBoardNameSuccessors).FirstOrDefault() is { } own => Offer(
                question,
                AnswerRoles.Board,
                [own]
            ),
            ExpelledBy when passages.With(RareWordings.MakesAMemberResign).FirstOrDefault(IsByTheBoard) is { } power => Offer(
                question,
                AnswerRoles.Board,
                [power],
                isSure: true
            ),
            AppealTo when passages.With(RareWordings.TakesAnExpulsionToTheMembers).FirstOrDefault() is { } appeal => Offer(
                question,
                AnswerRoles.Members,
                [appeal]
            ),
            MembersCallMeeting when passages.With(words => RareWordings.FindSummoners(words) is not null).FirstOrDefault() is { } call =>
                Offer(question, RareWordings.FindSummoners(call.Tokens)!.Value.Text, [call]),
            _ => null,
        };

    private OfferedAnswer? OfferInstead(PageFact fact, Passage deciding)
    {
        var (question, words) = (fact.Question, deciding.Quote);
        var isAboutSomethingElse =
            question == BoardAmends
            && (
                RareWordings.IsClerical(deciding.Tokens)
                || RareWordings.GoesOnToTheMembers(deciding.Tokens)
                || passages.With(RareWordings.LetsTheMembersApproveEveryAmendment).Any(other => IsOnSamePaper(other, deciding))
            );
        var isDoubtful = question switch
        {
            BoardAmends => ByLawTopic.LesserPapers.IsIn(words) && !ByLawTopic.MainPaper.IsIn(words),
            MembersQuorum when IsOfAnotherBody(deciding.Tokens) => true,
            _ => question.Kind == AnswerKind.Amount && fact.Answer.Count is null,
        };
        return question.Kind switch
        {
            _ when isAboutSomethingElse => new(new(CanonicalAnswer.Silent, []), AnswerOrigin.Corrected),
            // "By a majority of the Board, or by members holding a tenth of the votes".
            _ when question == MembersCallMeeting
                    && fact.Answer.Value.Text == "majority"
                    && RareWordings.FindSummoners(deciding.Tokens) is { } share => Offer(question, share.Text, [deciding]),
            _ when isDoubtful => new(fact.Answer, AnswerOrigin.Corrected),
            AnswerKind.Vote when RareWordings.AsksForASupermajority(deciding.Tokens) => OfferSupermajority(fact),
            // "Seven of the nine directors" bears out a size that another sentence gives.
            AnswerKind.Seats when Supermajority is { } heads && fact.Answer.Value == CanonicalAnswer.Of(heads.Whole) => Offer(
                fact.Answer,
                isSure: true
            ),
            _ => null,
        };
    }

    // "No amendment takes effect" names no paper, so it is about the one in the sentences just before it.
    private bool IsOnSamePaper(Passage limit, Passage power) =>
        passages.AreInOneClause(limit, power)
        || (limit.Heading == power.Heading && passages.Before(limit) is { } before && passages.AreInOneClause(before, power));

    private OfferedAnswer Offer(RuleQuestion question, string text, ImmutableArray<Passage> sentences, bool isSure = false) =>
        Offer(details.AddTo(question, new(AnswerParser.Of(question, text), sentences)), isSure);

    private static OfferedAnswer Offer(PageAnswer answer, bool isSure) =>
        new(answer, AnswerOrigin.Corrected, isSure ? Certainty.Sure : Certainty.PleaseCheck);

    private bool IsOfAnotherBody(Token[] words) =>
        RareWordings.BodyWithMembersIn(words) is { } body && !$"{title} {names.Members}".Contains(body, StringComparison.OrdinalIgnoreCase);

    private bool IsByTheBoard(Passage passage) =>
        passage.Quote.StartsWith(Organ.WithArticle(names.Board), StringComparison.OrdinalIgnoreCase);

    private OfferedAnswer? OfferSupermajority(PageFact fact)
    {
        if (Supermajority is not var (definition, part, whole))
            return fact.Answer.Value.Text is "majority" or "yes" or "special"
                ? Offer(fact.Question, "special", fact.Answer.Passages)
                : null;
        var count = new RequiredCount(CanonicalAnswer.QuantityIn($"{part}/{whole}")!.Value) { Base = MajorityBase.Members };
        return Offer(
            fact.Answer with
            {
                Value = count.Spelling,
                Counts = [count],
                Passages = [.. fact.Answer.Passages.Union([definition])],
            },
            fact.IsRoughlySure
        );
    }

    // A board that cannot amend alone, and is named in the members' own sentence, most likely has a say in it.
    private OfferedAnswer? OfferConsent(List<PageFact> facts) =>
        facts[(int)AmendmentConsent].Answer.Value.IsSilent
        && facts[(int)BoardAmends].Answer.Value.IsSilent
        && facts[(int)MembersAmend].Passages is [var amending, ..]
        && amending.Quote.Contains("amend", StringComparison.OrdinalIgnoreCase)
        && RareWordings.NeedsTheBoard(amending.Tokens)
            ? Offer(AmendmentConsent, AnswerRoles.Board, [amending])
            : null;

    // Where the directors are the only members, what the members may do, the board may do.
    private static OfferedAnswer? OfferWithoutMembers(PageFact fact, List<PageFact> facts, Passage sole)
    {
        var ofMembers = facts
            .Find(other => (fact.Question, other.Question) is (BoardAmends, MembersAmend) or (BoardRemoves, MembersRemove))
            ?.Answer;
        if (fact.Question == HasMembers)
            return Offer(new(new("no"), [sole]), isSure: true);
        if (fact.Answer.Value.IsSilent && ofMembers is { Value.IsSilent: false })
            return Offer(ofMembers with { Passages = ofMembers.Passages.Add(sole) }, isSure: false);
        if (fact.Question.IsAbout(AnswerRoles.Members))
            return Offer(new(CanonicalAnswer.Silent, []), isSure: false);
        if (!fact.Answer.Value.Names(AnswerRoles.Members))
            return null;
        var board = AnswerParser.Of(
            fact.Question,
            fact.Answer.Value.Text.Replace(AnswerRoles.Members, AnswerRoles.Board, StringComparison.Ordinal)
        );
        var isSure = fact.IsRoughlySure || (fact.Question == BoardChosenBy && board.Text == AnswerRoles.Board);
        return Offer(fact.Answer with { Value = board, Passages = [.. fact.Answer.Passages.Union([sole])] }, isSure);
    }
}
