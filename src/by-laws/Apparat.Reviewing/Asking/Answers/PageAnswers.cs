using Apparat.English;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Asking;

/// <summary>Answers from the page of rules: who may do what, who takes over, terms and seats.</summary>
internal static class PageAnswers
{
    private const double Likely = 0.8;
    private const int Year = 12;

    /// <summary>The lines of the page that bear on a question, the closest first.</summary>
    public static PageFact[] FactsFor(Inquiry inquiry, RulesPage page)
    {
        RuleQuestion[] ids = inquiry.Matter switch
        {
            Subject.Appeal => [AppealTo],
            Subject.Remove when inquiry.Forum == Forum.Board || Actor(inquiry) == AnswerRoles.Board => [BoardRemoves, MembersRemove],
            Subject.Remove => [MembersRemove, BoardRemoves],
            Subject.Expel => [ExpelledBy],
            Subject.Amend when Actor(inquiry) == AnswerRoles.Board => [BoardAmends, MembersAmend],
            Subject.Amend => [MembersAmend, BoardAmends],
            _ when inquiry.Subjects.Contains(Subject.Proxy) => [MembersProxies],
            _ when AsksForTermLimit(inquiry) => [BoardTermLimit],
            Subject.Vacancy when IsOnChairsOffice(inquiry) || inquiry.Cues.Contains(Cue.AskBecomes) => [ChairSucceededBy, VacancyFilledBy],
            Subject.Vacancy => [VacancyFilledBy],
            Subject.Nominate => [NominatedBy],
            Subject.Admit => [AdmittedBy],
            Subject.Elect when AsksWhoElects(inquiry) => [IsOnChairsOffice(inquiry) ? ChairChosenBy : BoardChosenBy],
            _ when AsksForLengthOfTerm(inquiry) => [BoardTerm],
            _ when AsksForSize(inquiry) => [BoardSize],
            _ => [],
        };
        return [.. ids.Select(id => page[id])];
    }

    // The chair is named, but not as the one who acts, and not as the vice chair.
    private static bool IsOnChairsOffice(Inquiry inquiry) =>
        inquiry.Subjects.Contains(Subject.Chair) && !inquiry.Subjects.Contains(Subject.Deputy) && Actor(inquiry) != AnswerRoles.Chair;

    private static bool AsksForTermLimit(Inquiry inquiry) =>
        inquiry.Subjects.Contains(Subject.Limit) || (inquiry.AskedSubjects.Contains(Subject.Term) && inquiry.Cues.Contains(Cue.AskExists));

    private static bool AsksWhoElects(Inquiry inquiry) =>
        inquiry.AskedSubjects.Contains(Subject.Elect) && (inquiry.Cues.Contains(Cue.AskWho) || Actor(inquiry) is not null);

    private static bool AsksForLengthOfTerm(Inquiry inquiry) =>
        inquiry.Cues.Contains(Cue.AskTerm) || (inquiry.AskedSubjects.Contains(Subject.Term) && inquiry.Cues.Contains(Cue.AskOpen));

    private static bool AsksForSize(Inquiry inquiry) => inquiry.AskedSubjects.Contains(Subject.Size) || inquiry.Cues.Contains(Cue.AskSize);

    /// <summary>Null unless the question is plainly one of the page's.</summary>
    public static RuleAnswer? To(Inquiry inquiry, RuleIndex rules)
    {
        if (FactsFor(inquiry, rules.Page) is not [var fact, ..] facts)
            return null;
        var verdict =
            inquiry.Cues.Contains(Cue.AskOpen) ? Number(inquiry, fact)
            : YesOrNo(inquiry, facts, rules) is { } isYes ? RuleAnswer.YesIf(isYes)
            : null;
        // A "no" from silence rests on the line that gives the power to the other body, too.
        var stated =
            verdict is null ? Array.FindAll(facts, f => !f.Answer.Value.IsSilent)
            : fact.Answer.Value.IsSilent ? facts
            : [fact];
        if (stated.Length == 0 || (verdict is null && !inquiry.Cues.Contains(Cue.AskWho) && fact.Question is not (BoardTerm or BoardSize)))
            return null;
        var wording = new PageWording(rules.Page.Names);
        var text = string.Join(' ', stated.Select(f => wording.Say(f)));
        verdict = stated.All(f => f.IsRoughlySure || f.Answer.Probability >= Likely) ? verdict : null;
        text = verdict is RuleAnswer.Yes or RuleAnswer.No ? $"{Writing.Capital(verdict)}. {text}" : text;
        var answer = new RuleAnswer(text, verdict) { Understood = string.Join(' ', stated.Select(f => wording.Ask(f.Question))) };
        return answer.RestingOn(stated.Union(facts).SelectMany(f => rules.Of(f.Answer)), LeastOf(stated));
    }

    /// <summary>Null unless the page is sure that the document has no rule on what is asked.</summary>
    public static RuleAnswer? Silence(Inquiry inquiry, RuleIndex rules)
    {
        var hasChairRule = !rules.Page[ChairRemovedBy].Answer.Value.IsSilent;
        var isOfMeeting = inquiry.Stems is [] || inquiry.Cues.Contains(Cue.AMeeting);
        var namesQuorum = inquiry.Stems is [] || PhraseList.Subjects.NamesIn(inquiry.Stems).Contains(Subject.Quorum);
        var facts = (inquiry.Kind, inquiry.Matter) switch
        {
            (InquiryKind.Quorum, _) when !inquiry.Unplaced.IsEmpty || NumberMeaningAssignment.Contradiction(inquiry.Counts) is not null =>
            [],
            (InquiryKind.Quorum, _) when namesQuorum || (isOfMeeting && ClueScores.In(inquiry.Stems)[Clue.Quorum] > 0) => Line(
                CountPurpose.Quorum
            ),
            (InquiryKind.Signatures, _) or (InquiryKind.Steps, Subject.Call) when isOfMeeting => Line(CountPurpose.Request),
            (InquiryKind.Notice, null) when isOfMeeting => Line(null),
            (_, Subject.Remove) when hasChairRule => [],
            (InquiryKind.Steps or InquiryKind.Vote, Subject.Remove or Subject.Expel or Subject.Amend) => FactsFor(inquiry, rules.Page),
            (InquiryKind.Other, _) => Array.FindAll(FactsFor(inquiry, rules.Page), fact => IsAskedOutright(inquiry, fact)),
            _ => [],
        };
        if (!rules.IsWhole || facts is [] || facts.Any(fact => !fact.Answer.Value.IsSilent || fact.Certainty == Certainty.PleaseCheck))
            return null;
        var wording = new PageWording(rules.Page.Names);
        var text = string.Join(' ', facts.Select(fact => wording.Say(fact)));
        return new RuleAnswer(text, RuleAnswer.Silent).RestingOn([], LeastOf(facts));

        PageFact[] Line(CountPurpose? purpose) => inquiry.FactOn(rules.Page, purpose) is { } fact ? [fact] : [];
    }

    private static Certainty LeastOf(PageFact[] facts) => facts.Select(fact => fact.Certainty).DefaultIfEmpty(Certainty.Confirmed).Min();

    // The page is silent on the terms of the board, but the document may still limit those of an office.
    private static bool IsAskedOutright(Inquiry inquiry, PageFact fact) =>
        fact.Question switch
        {
            MembersProxies => inquiry.AskedSubjects.Contains(Subject.Proxy) && !IsOfOfficial(inquiry),
            BoardTermLimit => inquiry.Cues.Contains(Cue.AskExists) && IsOfSeats(inquiry),
            ExpelledBy => inquiry.AskedSubjects.Contains(Subject.Expel)
                && (inquiry.Cues.Contains(Cue.AskWho) || Actor(inquiry) is not null),
            AppealTo => IsOfAppeal(inquiry),
            _ => false,
        };

    private static string? Number(Inquiry inquiry, PageFact fact) =>
        (fact.Question, AnswerParser.Whole(fact.Answer.Value.Text), inquiry.AskedUnit) switch
        {
            _ when fact.Certainty == Certainty.PleaseCheck || !IsOfSeats(inquiry) => null,
            (BoardTerm, { } months, "month") => $"{months}",
            (BoardTerm, { } months, "year") when months % Year == 0 => $"{months / Year}",
            (BoardSize, { } seats, _) when inquiry.WantsNumber && inquiry.Topics.Length <= 1 => $"{seats}",
            _ => null,
        };

    // Null where the page does not settle the question.
    private static bool? YesOrNo(Inquiry inquiry, PageFact[] facts, RuleIndex rules)
    {
        if (inquiry.IsTurned || facts.All(f => f.Answer.Value.IsSilent))
            return null;
        var (cues, fact) = (inquiry.Cues, facts[0]);
        return fact.Question switch
        {
            BoardAmends => MayBoardAmend(inquiry, fact.Answer.Value),
            MembersAmend => MustMembersAmend(inquiry, byMembers: fact.Answer.Value, byBoard: facts[1].Answer.Value),
            BoardRemoves or MembersRemove => MayRemove(inquiry, fact),
            ChairSucceededBy when cues.Contains(Cue.AskBecomes) && fact.Answer.Value.Text == AnswerRoles.Deputy => true,
            ExpelledBy when Asks(inquiry, Subject.Expel, Subject.Remove) => HasPower(inquiry, fact),
            VacancyFilledBy when Asks(inquiry, Subject.Vacancy, Subject.Elect) => HasPower(inquiry, fact),
            ChairChosenBy when cues.Contains(Cue.AskElectsChair) => HasPower(inquiry, fact),
            BoardChosenBy when cues.Contains(Cue.AskElectsBoard) => HasPower(inquiry, fact),
            AppealTo when AsksOnlyWhetherOneMayAppeal(inquiry) => true,
            MembersProxies => MayVoteByProxy(inquiry, fact.Answer.Value, rules),
            BoardTermLimit => OnTermLimit(inquiry, fact.Answer.Value, rules),
            BoardSize when inquiry.IsMay && fact.Certainty != Certainty.PleaseCheck => IsInRange(inquiry, fact),
            _ => null,
        };
    }

    // A board without the power may still take part, so "no" is only for a question on acting alone.
    private static bool? MayBoardAmend(Inquiry inquiry, CanonicalAnswer power)
    {
        if (!inquiry.IsMay || !Asks(inquiry, Subject.Amend))
            return null;
        if (!power.IsSilent)
            return true;
        return inquiry.Cues.Contains(Cue.Alone) ? false : null;
    }

    // If both have the power, the page does not say whether the board needs the members.
    private static bool? MustMembersAmend(Inquiry inquiry, CanonicalAnswer byMembers, CanonicalAnswer byBoard) =>
        inquiry.Cues.Contains(Cue.AskMembersMust) && (byMembers.IsSilent || byBoard.IsSilent) ? !byMembers.IsSilent : null;

    // A power that the document gives to one body is denied to the other. That holds for seats on the board, and not for offices.
    private static bool? MayRemove(Inquiry inquiry, PageFact power)
    {
        if (WhosePowerIsAsked(inquiry) is not { } actor || !IsOfRemoval(inquiry) || !power.Question.IsAbout(actor))
            return null;
        if (!power.Answer.Value.IsSilent)
            return true;
        return IsOfSeats(inquiry) ? false : null;
    }

    private static bool? HasPower(Inquiry inquiry, PageFact fact) => WhosePowerIsAsked(inquiry) is { } actor ? Decides(actor, fact) : null;

    // "Board" for "can the board do it?". A question that adds a condition of its own asks more than the page knows.
    private static string? WhosePowerIsAsked(Inquiry inquiry)
    {
        var addsCondition = PhraseList.Cues.NamesIn(inquiry.Asking).Contains(Cue.Conditional) || inquiry.Notice is not null;
        var asksForPower = (inquiry.IsMay || inquiry.Cues.Contains(Cue.AskDoes)) && !inquiry.Cues.Contains(Cue.AskNoPower);
        return asksForPower && !addsCondition ? Actor(inquiry) : null;
    }

    // Not by when, and not to whom.
    private static bool AsksOnlyWhetherOneMayAppeal(Inquiry inquiry) =>
        inquiry.IsMay && IsOfAppeal(inquiry) && inquiry.Notice is null && !inquiry.Asking.Contains("to");

    private static bool? MayVoteByProxy(Inquiry inquiry, CanonicalAnswer allowed, RuleIndex rules)
    {
        if (!inquiry.IsMay || !inquiry.AskedSubjects.Contains(Subject.Proxy) || IsOfOfficial(inquiry))
            return null;
        if (allowed.Text == "no")
            return false;
        return IsUnlimited(inquiry, rules) ? allowed.Text == "yes" : null;
    }

    // The question is either "is there a limit?" or "may I serve again?".
    private static bool? OnTermLimit(Inquiry inquiry, CanonicalAnswer limit, RuleIndex rules)
    {
        if (inquiry.Cues.Contains(Cue.AskExists))
            return limit.Text == "yes";
        return inquiry.IsMay && limit.Text == "no" && !rules.All.Any(p => p.Cues.Contains(Cue.MostTerms)) ? true : null;
    }

    // In "The treasurer quit. Can the board sign cheques?" the vacancy is only told. "Can the board do that?" asks about what is told.
    private static bool Asks(Inquiry inquiry, params Subject[] subjects) =>
        inquiry.AskedSubjects.Overlaps(subjects)
        || !inquiry.Asking.Any(stem => PassageSearch.IsOfSubject(stem) && !NamedPartyReader.IsOne(stem));

    private static bool IsOfRemoval(Inquiry inquiry) =>
        Asks(inquiry, Subject.Remove, Subject.Expel) && inquiry.Cues.Contains(Cue.AnOfficial);

    private static bool IsUnlimited(Inquiry inquiry, RuleIndex rules) =>
        inquiry is { Counts.Count: 0, Measures: [] }
        && !rules.All.Any(p => p.Subjects.Contains(Subject.Proxy) && p.Cues.Contains(Cue.NoProxy) && p.ForumScore > -0.5);

    // Other clauses may narrow the range, as one that asks for an odd number does.
    private static bool? IsInRange(Inquiry inquiry, PageFact fact)
    {
        var ((least, most), wanted) = (AnswerParser.SeatsIn(fact.Answer.Value), inquiry[Counted.Seats] ?? inquiry[Counted.Members]);
        return wanted < least || wanted > most ? false : null;
    }

    // Where the page names several, it does not say whether each can act alone.
    private static bool? Decides(string role, PageFact fact) =>
        fact.Answer.Value is var who && (who.IsSilent || (who.Names(role) && who.Text != role)) ? null : who.Text == role;

    private static bool IsOfAppeal(Inquiry inquiry) => inquiry.Asking.Contains("appeal") && inquiry.Subjects.Contains(Subject.Expel);

    // The page has the proxies of members, and not those of the board.
    private static bool IsOfOfficial(Inquiry inquiry) =>
        inquiry.Subjects.Contains(Subject.Board) || NamedPartyReader.In(inquiry.Has).Except([NamedPartyReader.Members]).Any();

    private static bool IsOfSeats(Inquiry inquiry) =>
        NamedPartyReader.Offices(inquiry.Stems).Count == 0
        && inquiry.Subjects.Contains(Subject.Board)
        && !inquiry.Stems.Contains("officer");

    private static string? Actor(Inquiry inquiry) =>
        NamedPartyReader.In(inquiry.Actor).ToList() is [(AnswerRoles.Members or AnswerRoles.Board or AnswerRoles.Chair) and var role]
            ? role
            : null;
}
