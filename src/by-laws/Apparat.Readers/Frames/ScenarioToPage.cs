using Apparat.Vocabulary;

namespace Apparat.Readers;

/// <summary>What a rule of a scenario answers to a question of the page.</summary>
/// <param name="Answer">The answer, spelt as on the page.</param>
internal readonly record struct PageAnswerOfRule(RuleQuestion Question, string Answer)
{
    /// <summary>Whether it comes from a condition on the rule, such as its notice, and not from the rule itself.</summary>
    public bool IsOfTail => IsTail(Question);

    public static bool IsTail(RuleQuestion id) => id is NoticeDays or AmendmentNotice or AmendmentConsent;
}

/// <summary>Translates the rules of a scenario into answers of the page.</summary>
internal sealed class ScenarioToPage(Charter charter, RoleNames names)
{
    public Charter Charter => charter;

    public RoleNames Names => names;

    public OrganId? Board { get; } = Named(charter, names.Board);

    public OrganId? Members { get; } = Named(charter, names.Members);

    public OrganId? Chair { get; } = Named(charter, names.Chair);

    public static OrganId? Named(Charter charter, string? name) => charter.Organs.FirstOrDefault(organ => organ.Name == name)?.Id;

    public static Majority MajorityOf(Rule rule) => rule.By(default).Majority;

    public string RoleOf(OrganId body) =>
        charter[body] switch
        {
            { Count: not null } => AnswerRoles.Members,
            { Joins: [var only] } => RoleOf(only),
            var organ when body == Board || (Board is not null && organ.PartOf == Board) => AnswerRoles.Board,
            _ when body == Chair => AnswerRoles.Chair,
            var organ => organ.Seats == 1 ? AnswerRoles.Officer : AnswerRoles.Committee,
        };

    /// <summary>The role of a main body, and the name of any other. The members and their meeting are one body.</summary>
    public string IdOf(OrganId body) => BodyIds.IsMain(RoleOf(body)) ? RoleOf(body) : charter[body].Name;

    /// <summary>The bodies that a rule fills or removes from, where it may name several.</summary>
    public static ImmutableArray<OrganId> TargetsOf(Rule rule) =>
        rule switch
        {
            Elects r => r.Targets,
            Appoints r => r.Targets,
            Dismisses r => r.Targets,
            Recalls r => r.Targets,
            ServesAtPleasure r => r.Targets,
            ChoosersRemove r => r.Targets,
            Expels r => r.Targets,
            Coopts r => [r.Target],
            _ => [],
        };

    public IEnumerable<PageAnswerOfRule> Of(Rule rule) =>
        TargetsOf(rule).Select(target => Of(rule, target)).Append(OfHead(rule)).OfType<PageAnswerOfRule>().Concat(OfTails(rule)).Distinct();

    /// <summary>What a rule with targets says about one of them.</summary>
    public PageAnswerOfRule? Of(Rule rule, OrganId target)
    {
        if (ActorOf(rule, target) is not { } actor)
            return null;
        return (rule is SelectionRule, RoleOf(target), RoleOf(actor)) switch
        {
            (true, AnswerRoles.Board, var by) => new(BoardChosenBy, by),
            (true, AnswerRoles.Chair, var by) => new(ChairChosenBy, by),
            (false, AnswerRoles.Board, AnswerRoles.Members) => new(MembersRemove, VoteOf(rule)),
            (false, AnswerRoles.Board, AnswerRoles.Board) => new(BoardRemoves, VoteOf(rule)),
            (false, AnswerRoles.Chair, var by) => new(ChairRemovedBy, by),
            (false, AnswerRoles.Members, var by) => new(ExpelledBy, by),
            _ => null,
        };
    }

    public OrganId? ActorOf(Rule rule, OrganId target) =>
        rule switch
        {
            Appoints r => r.Maker,
            Coopts r => r.Body,
            ChoosersRemove => charter
                .Clauses.SelectMany(c => c.Rules)
                .OfType<Elects>()
                .FirstOrDefault(e => e.Targets.Contains(target))
                ?.Voters,
            _ => rule.Decider,
        };

    /// <summary>A rule without what it answers to one question; null if nothing is left.</summary>
    public Rule? Without(Rule rule, RuleQuestion id)
    {
        ImmutableArray<OrganId> rest = [.. TargetsOf(rule).Where(target => Of(rule, target)?.Question != id)];
        return rule switch
        {
            _ when id is NoticeDays or AmendmentNotice => rule with { Tails = rule.Tails.RemoveAll(tail => tail is Notice) },
            _ when id == AmendmentConsent => rule with { Tails = rule.Tails.RemoveAll(tail => tail is Consent) },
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
        if (claimed == answer.Value.Text || claimed == new RequiredCount(count.At(SizeOf(question))).Spelling.Text)
            return true;
        if (count.OrNumber is { } number)
            return AnswerParser.Whole(claimed) == number || CanonicalAnswer.QuantityIn(claimed) == count.Amount;
        return AnswerParser.Whole(claimed) is { } heads
            && (heads == Math.Abs(count.Plus) || heads + 1 == AnswerParser.Whole(answer.Value.Text));
    }

    private int SizeOf(RuleQuestion id) =>
        (id.IsAbout(AnswerRoles.Board) ? Board : Members) is { } body ? charter.SeatsOf(body).Sum(part => charter[part].Voters) : 0;

    private static string VoteOf(Rule rule) =>
        rule.TailOf<Threshold>() is null ? "yes"
        : MajorityOf(rule) is var majority && 2 * majority.Numerator <= majority.Denominator ? "majority"
        : CanonicalAnswer.Share(majority.Numerator, majority.Denominator).Text;

    private static string AmountOf(Quantity amount) => new RequiredCount(amount).Spelling.Text;

    private bool Is(OrganId body, string role) => RoleOf(body) == role;

    private PageAnswerOfRule? OfHead(Rule rule) =>
        rule switch
        {
            FillsVacancies r when Is(r.Target, AnswerRoles.Board) => new(VacancyFilledBy, RoleOf(r.Body)),
            FillsVacancies r when r.Target == Chair => new(ChairSucceededBy, RoleOf(r.Body)),
            Succeeds r when r.Office == Chair => new(ChairSucceededBy, AnswerRoles.Deputy),
            SucceedsInVacancy r when r.Office == Chair => new(ChairSucceededBy, AnswerRoles.Deputy),
            Nominates r when Is(r.Target, AnswerRoles.Board) => new(NominatedBy, RoleOf(r.Maker)),
            NominateTogether r when Is(r.Target, AnswerRoles.Board) => new(NominatedBy, RoleOf(r.Together.Of)),
            TermLimit r when Is(r.Organ, AnswerRoles.Board) => new(BoardTermLimit, "yes"),
            Admits r when Is(r.Members, AnswerRoles.Members) => new(AdmittedBy, RoleOf(r.Body)),
            HearsAppeals r => new(AppealTo, RoleOf(r.Body)),
            Quorum r when Is(r.Body, AnswerRoles.Members) => new(MembersQuorum, AmountOf(r.Least.Quantity)),
            Quorum r when r.Body == Board => new(BoardQuorum, AmountOf(r.Least.Quantity)),
            Requisitions r when Is(r.Who.Of, AnswerRoles.Members) && Is(r.Meeting, AnswerRoles.Members) => new(
                MembersCallMeeting,
                AmountOf(r.Who.Quantity)
            ),
            Proxy r when Is(r.Members, AnswerRoles.Members) => new(MembersProxies, "yes"),
            NoProxy r when Is(r.Members, AnswerRoles.Members) => new(MembersProxies, "no"),
            Amends r when Is(r.Body, AnswerRoles.Members) => new(MembersAmend, VoteOf(r)),
            Amends r when r.TailOf<Consent>() is { } consent && Is(consent.Body, AnswerRoles.Members) => new(MembersAmend, "yes"),
            // No other answer lets somebody amend without the members, so the Secretary who "keeps a record of amendments" is caught here.
            Amends r => new(BoardAmends, r.Body == Board ? VoteOf(r) : RoleOf(r.Body)),
            ProposesAmendments r when (r.Together?.Of ?? r.Body) is { } body => new(AmendmentProposedBy, RoleOf(body)),
            _ => null,
        };

    private IEnumerable<PageAnswerOfRule> OfTails(Rule rule)
    {
        var days = rule.TailOf<Notice>() is { } notice ? CanonicalAnswer.Of(notice.Days).Text : null;
        if (days is not null && rule is Convenes call && call.Targets.Any(body => Is(body, AnswerRoles.Members)))
            yield return new(NoticeDays, days);
        if (days is not null && rule is Amends)
            yield return new(AmendmentNotice, days);
        if (rule is Amends && rule.TailOf<Consent>() is { } consent && !Is(consent.Body, AnswerRoles.Members))
            yield return new(AmendmentConsent, RoleOf(consent.Body));
    }
}
