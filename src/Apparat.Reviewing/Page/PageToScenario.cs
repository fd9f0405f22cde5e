using System.Collections.Immutable;
using Apparat.ByLaws.Figures;
using Apparat.Model;
using Apparat.Vocabulary;
using Apparat.Vocabulary.Limits;
using Apparat.Vocabulary.Tails;

namespace Apparat.Reviewing.Page;

/// <summary>Translates answers of the page into rules of a scenario.</summary>
internal sealed class PageToScenario(ScenarioToPage claims)
{
    // The largest denominator that a scenario can write.
    private const int LargestBody = 10_000;

    private static readonly TokenPattern TheOthers = new(
        "detail/the-others",
        "all the other directors",
        "other|remaining|excluding|excluded|except|recused|recusing|abstain|abstaining | not counting"
    );

    /// <summary>Whether a rule's own answer is, or is part of, that of the page.</summary>
    public bool Agree(PageAnswerOfRule claim, RuleQuestion question, PageAnswer answer) =>
        (question.Kind, answer.Value.Text) switch
        {
            (AnswerKind.Who, _) => NamesRole(answer.Value, claim.Answer),
            (_, "silent") => false,
            (AnswerKind.Amount, _) => HasAmount(question, answer, claim.Answer),
            (AnswerKind.Vote, "special") => claim.Answer == "3/4",
            (AnswerKind.Vote, "majority" or "1/2") => claim.Answer is "majority" or "yes",
            (_, var text) => claim.Answer == text,
        };

    // A scenario has outsiders as an officer or a committee.
    private static bool NamesRole(CanonicalAnswer answer, string role) =>
        answer.Names(role) || (role is AnswerRoles.Officer or AnswerRoles.Committee && answer.Names("outside"));

    // A rule may have the whole amount or one part of it: either figure of "10% or 20 members", or the two of "the board plus two".
    private bool HasAmount(RuleQuestion question, PageAnswer answer, string claimed)
    {
        if (answer.Count is not { } count)
            return false;
        if (claimed == answer.Value.Text || claimed == new RequiredCount(AmountOf(question, answer)).Spelling.Text)
            return true;
        if (count.OrNumber is { } number)
            return AnswerParser.Whole(claimed) == number || CanonicalAnswer.QuantityIn(claimed) == count.Amount;
        return AnswerParser.Whole(claimed) is { } heads
            && (heads == Math.Abs(count.Plus) || heads + 1 == AnswerParser.Whole(answer.Value.Text));
    }

    /// <summary>The rule that an answer states; null if it is silence, or if the scenario lacks the words or the bodies for it.</summary>
    public Rule? Of(RuleQuestion id, PageAnswer answer)
    {
        var (board, members, chair, actor) = (claims.Board, claims.Members, claims.Chair, ActorOf(answer));
        Rule? rule = (id, answer.Value.Text) switch
        {
            (_, "silent") => null,
            _ when id.Kind == AnswerKind.Amount && answer.Count is null => null,
            (BoardChosenBy, _) when (actor, board) is ({ } by, { } body) => Choice(by, body),
            (ChairChosenBy, _) when (actor, chair) is ({ } by, { } office) => Choice(by, office),
            (VacancyFilledBy, _) when (actor, board) is ({ } by, { } body) => new FillsVacancies(by, body),
            (NominatedBy, _) when (actor, board) is ({ } by, { } body) => new Nominates(by, body),
            (MembersRemove, _) when (members, board) is ({ } by, { } body) => new Dismisses(by, [body]),
            (BoardRemoves, _) when board is { } body => new Dismisses(body, [body]),
            // A clause on removal from the board covers the chair too, and has its own rule with its majority.
            (ChairRemovedBy, _) when (actor, chair) is ({ } by, { } office) && answer.Names(claims.Charter[office].Name) => new Dismisses(
                by,
                [office]
            ),
            (AdmittedBy, _) when (actor, members) is ({ } by, { } body) => new Admits(by, body),
            (ExpelledBy, _) when (actor, members) is ({ } by, { } body) => new Expels(by, [body]),
            (AppealTo, _) when (actor, board) is ({ } by, { } body) => new HearsAppeals(by, body),
            (MembersQuorum, _) when members is { } body => new Quorum(body, new(default, body)),
            (BoardQuorum, _) when board is { } body => new Quorum(body, new(default, body)),
            (MembersCallMeeting, _) when members is { } body => new Requisitions(new(default, body), body),
            (MembersProxies, var yes) when members is { } body => yes == "yes" ? new Proxy(body) : new NoProxy(body),
            (MembersAmend, _) when members is { } body => new Amends(body),
            (BoardAmends, _) when board is { } body => new Amends(body),
            _ => null,
        };
        if (rule is Dismisses or Expels && answer.Passages.Any(p => RareWordings.NeedsGrounds(p.Tokens)))
            rule = rule with { Tails = [new Cause()] };
        return rule is null ? null : WithDetails(rule, id, answer);
    }

    /// <summary>A rule with the majority, the notice or the consent that an answer gives it.</summary>
    public Rule WithDetails(Rule rule, RuleQuestion id, PageAnswer answer)
    {
        if (id is NoticeDays or AmendmentNotice)
            return With(rule, AnswerParser.Whole(answer.Value.Text) is > 0 and var days ? new Notice(days) : null);
        if (id == AmendmentConsent)
            return With(rule, ActorOf(answer) is { } body && body != rule.Decider && body != claims.Members ? new Consent(body) : null);
        if (rule is Quorum quorum && id.Kind == AnswerKind.Amount && AmountOf(id, answer) is var least)
            return quorum.Least.Quantity == least ? rule : quorum with { Least = quorum.Least with { Quantity = least } };
        if (rule is Requisitions call && id.Kind == AnswerKind.Amount && AmountOf(id, answer) is var some)
            return call.Who.Quantity == some ? rule : call with { Who = call.Who with { Quantity = some } };
        if (id.Kind != AnswerKind.Vote || rule is not (Amends or Dismisses or Recalls))
            return rule;
        var vote = With(rule, ThresholdOf(id, answer));
        return id == BoardRemoves && answer.Value.Text == "all" && answer.Passages.Any(p => TheOthers.IsIn(p.Tokens))
            ? With(vote, new Recusal())
            : vote;
    }

    /// <summary>A rule without what it answers to one question; null if nothing is left.</summary>
    public Rule? Without(Rule rule, RuleQuestion id)
    {
        ImmutableArray<OrganId> rest = [.. ScenarioToPage.TargetsOf(rule).Where(target => claims.Of(rule, target)?.Question != id)];
        return rule switch
        {
            _ when id is NoticeDays or AmendmentNotice => With<Notice>(rule, null),
            _ when id == AmendmentConsent => With<Consent>(rule, null),
            _ when rest.IsEmpty => null,
            Elects r => r with { Targets = rest },
            Appoints r => r with { Targets = rest },
            Dismisses r => r with { Targets = rest },
            Recalls r => r with { Targets = rest },
            ServesAtPleasure r => r with { Targets = rest },
            ChoosersRemove r => r with { Targets = rest },
            Expels r => r with { Targets = rest },
            _ => null,
        };
    }

    private static Rule With<TTail>(Rule rule, TTail? tail)
        where TTail : Tail =>
        rule.TailOf<TTail>() == tail ? rule
        : tail is null ? rule with { Tails = rule.Tails.RemoveAll(old => old is TTail) }
        : ProposedFix.With(rule, tail);

    // A scenario has no "plus one", so there it takes the share that the head count is at its size.
    private Threshold? ThresholdOf(RuleQuestion id, PageAnswer answer)
    {
        if (answer.Count is not { } count)
            return answer.Value.Text == "special" ? new(Threshold.Kind.ThreeQuarters) : null;
        var of = count.Base switch
        {
            MajorityBase.Present => Threshold.Of.OfThosePresent,
            MajorityBase.Members => Threshold.Of.OfAllMembers,
            _ => Threshold.Of.OfThoseVoting,
        };
        var size = SizeOf(id);
        var share =
            count.At(size).IsShare || size > LargestBody
                ? count.Amount
                : CanonicalAnswer.QuantityIn($"{Math.Min(size, count.Needed(size))}/{size}")!.Value;
        return share.MoreThan ? new(Base: of, Above: new(share.Number, share.OutOf)) : new(Base: of, Least: new(share.Number, share.OutOf));
    }

    private Rule Choice(OrganId by, OrganId body) => claims.Charter[by].Voters == 1 ? new Appoints(by, [body]) : new Elects(by, [body]);

    private OrganId? ActorOf(PageAnswer answer) =>
        AnswerParser.RolesIn(answer.Value).FirstOrDefault() switch
        {
            AnswerRoles.Members => claims.Members,
            AnswerRoles.Board => claims.Board,
            AnswerRoles.Chair => claims.Chair,
            var role => ScenarioToPage.Named(claims.Charter, answer.Named.GetValueOrDefault(role ?? "")),
        };

    private Quantity AmountOf(RuleQuestion id, PageAnswer answer) => answer.Count!.At(SizeOf(id));

    private int SizeOf(RuleQuestion id) =>
        (id.IsAbout(AnswerRoles.Board) ? claims.Board : claims.Members) is { } body
            ? claims.Charter.SeatsOf(body).Sum(part => claims.Charter[part].Voters)
            : 0;
}
