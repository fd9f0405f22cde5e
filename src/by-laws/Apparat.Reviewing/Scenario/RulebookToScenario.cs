using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Writes the rules of a scenario from a rulebook, with one case for each kind of row.</summary>
/// <param name="book">The rulebook.</param>
/// <param name="bodies">The names of its bodies.</param>
/// <param name="charter">A charter that declares those bodies.</param>
internal sealed class RulebookToScenario(Rulebook book, RulebookBodies bodies, Charter charter)
{
    /// <summary>Every row that somebody has read or given, each once.</summary>
    public IEnumerable<Row> Rows =>
        book.Rows.Concat(book.Meetings.SelectMany(meeting => meeting.Rows).Where(IsStated).DistinctBy(row => row.Key));

    private OrganId? Members => Find(BodyIds.Members);

    private OrganId? Board => Find(BodyIds.Board);

    private OrganId? Chair => Find(BodyIds.Chair);

    /// <summary>The confirmed powers and figures that cite no sentence. A scenario has no clause for them.</summary>
    /// <remarks>An appeal can stand in the clause of its expulsion.</remarks>
    public static IEnumerable<RuleKey> Uncited(Rulebook book) =>
        book
            .Rows.Concat(book.Meetings.SelectMany(meeting => meeting.Rows))
            .Where(row =>
                row
                    is (PowerRow { Id: not RuleIds.Appeal } or RuleRow { HasFigure: true, Id: RuleIds.Quorum or RuleIds.Request })
                        and { IsConfirmed: true, Sources: [] }
            )
            .Select(row => row.Key)
            .Distinct();

    public IEnumerable<WrittenRule> Write() => Rows.SelectMany(Write);

    /// <summary>For a scenario that has its bodies already.</summary>
    public static RulebookToScenario For(Rulebook book, ScenarioToPage roles)
    {
        var whole = StatedChain.In(book);
        return new(whole, new(whole, roles.Names, [], []), roles.Charter);
    }

    // Of the figures that the built-in reader only guesses, a scenario takes the quorums and those that the page shows.
    private bool IsStated(RuleRow row) =>
        !row.IsInherited
        && !row.Sources.IsEmpty
        && (
            !row.IsDraft
            || row.Key is { Question: not null } or { Id: RuleIds.Quorum, Case: null or MeetingKind.Adjourned }
            || IsQuorumOfOneKind(row)
        );

    private bool IsQuorumOfOneKind(RuleRow row) =>
        row is { Id: RuleIds.Quorum, Key.Case: MeetingKind.Special or MeetingKind.Regular }
        && row.Words != book.Meeting(row.Key.Body).Quorum.Words;

    private WrittenRule WithNeeds(Rule rule, PowerRow power)
    {
        var consent = book.Powers(RuleIds.ConsentTo(power.Id))
            .Where(other =>
                other is { IsShared: false, IsDraft: true, Certainty: not Certainty.PleaseCheck, Key.Body: not BodyIds.Members }
            )
            .Select(other => Find(other.Key.Body))
            .FirstOrDefault(other => other != rule.Decider);
        rule = rule is Amends && consent is { } body ? rule with { Tails = [new Consent(body)] } : rule;
        var meeting = book.Meeting(power.Key.Body);
        // The built-in reader lists an unusual majority under its clause.
        var decision = meeting.FindDecision(power.Way)
            ?? Array.Find(meeting.Decisions, one =>
                one.Majority is { IsDraft: true, IsInherited: false, Id: not RuleIds.Ordinary }
                && !RuleIds.UsualDecisions.Contains(one.Majority.Id)
                && one.Majority.Sources.Intersect(power.Sources).Any()
            );
        return new DecisionTails(charter, Find).AddTo(rule, power, decision);
    }

    // These rows reach the rule as conditions of its power. The vocabulary has no words for the others.
    private WrittenRule WithDetails(WrittenRule written, PowerRow power)
    {
        Row?[] details = [book.Find<FreeRow>(power), book.Find<ScopeRow>(power), book.Find<RepeatRow>(power), book.Find<ConsentRow>(power)];
        return written with { Rows = [.. written.Rows, .. details.OfType<Row>()] };
    }

    private OrganId? Find(string id) =>
        id is BodyIds.Committee or BodyIds.Officer && book.Find<BodyRow>(id) is null
            ? null
            : ScenarioToPage.Named(charter, bodies.NameOf(id));

    private OrganId? Find(SeatChooser? by) => by is null ? null : ScenarioToPage.Named(charter, bodies.NameOf(by));

    private IEnumerable<WrittenRule> Write(Row row)
    {
        if (row is SeatRow { IsDraft: true } or PowerRow { IsShared: true } || Find(row.Key.Body) is not { } body)
            return [];
        if (row is SeatRow seats)
            return seats.Groups.DistinctBy(group => group.By).Select(group => Fill(seats, group, body)).OfType<WrittenRule>();
        if (row is PowerRow power)
            return power.Id == RuleIds.Appeal ? AppealsTo(power, body)
                : RuleOf(power, body) is { } head ? [Written(head, power)]
                : [];
        var rule = row switch
        {
            RuleRow count => RuleOf(count, body),
            TermLimitRow { IsLimited: true, Terms: { } terms } => new TermLimit(body, terms, TermLimit.Counted.ConsecutiveTerms),
            ProxyRow { AreAllowed: false } when body == Members => new NoProxy(body),
            ProxyRow { AreAllowed: true } proxies when body == Members => new Proxy(body)
            {
                Tails = proxies.MostHeld is { } most ? [new EachAtMost(most)] : [],
            },
            WaitRow { Length.Count: > 0 } wait when body == Members => new WaitingPeriod(body, PeriodOf(wait.Length)),
            BodyRow or NameRow or SizeRow or SeatRow or OwnSeatRow or MethodRow => null,
            TermRow or TermLimitRow or RetirementRow or LeadRow => null,
            WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow or PowerRow or DecidersRow or WayRow or EntrenchmentRow => null,
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => null,
        };
        return rule is null
            ? []
            :
            [
                new(
                    DecisionTails.Provided(rule, row is RuleRow own ? DecisionTails.Unsaid(own).Concat(OccasionOf(own)) : []),
                    row.Sources.FirstOrDefault(),
                    [row, .. book.Powers(RuleIds.Call).Where(call => rule is Requisitions && call.Key.Body == row.Key.Body)]
                ),
            ];
    }

    private static Period PeriodOf(NoticeLength length) =>
        length.Kind == DayKind.Months ? new(length.Count, TimeUnit.Months) : new(length.Days.Least, TimeUnit.Days);

    private static string[] OccasionOf(RuleRow row) =>
        row is { Id: RuleIds.Quorum, Key.Case: MeetingKind.Special or MeetingKind.Regular } ? [ChosenQuorums.OnlyAt(row.Key.Case)] : [];

    private WrittenRule Written(Rule head, PowerRow power) => WithDetails(WithNeeds(head, power), power);

    // A scenario names the body against which an appeal lies, so each that can expel gets a rule.
    // An appeal is taken to lie against the very body that hears it only if no other expels.
    private IEnumerable<WrittenRule> AppealsTo(PowerRow appeal, OrganId court)
    {
        var expulsions = book.Powers(RuleIds.Expel).Where(way => Find(way.Key.Body) is not null).DistinctBy(way => way.Key.Body).ToList();
        var isOwnJudge = expulsions.Count == 1 && court != Members;
        return from expulsion in expulsions
            let holder = Find(expulsion.Key.Body)!.Value
            where holder != court || isOwnJudge
            let written = Written(new HearsAppeals(court, holder), appeal)
            select written with
            {
                Sentence = written.Sentence ?? expulsion.Sources.FirstOrDefault(),
            };
    }

    private Rule? RuleOf(PowerRow power, OrganId by) =>
        (power.Id, Members, Board, Chair) switch
        {
            (RuleIds.Elect, _, { } board, _) when book.Find<SeatRow>(BodyIds.Board) is null or { IsDraft: true } => Choice(by, board),
            (RuleIds.ElectChair, _, _, { } chair) when book.Find<SeatRow>(BodyIds.Chair) is null or { IsDraft: true } => Choice(by, chair),
            (RuleIds.Nominate, _, { } board, _) => new Nominates(by, board),
            (RuleIds.Vacancy, _, { } board, _) => new FillsVacancies(by, board),
            (RuleIds.Remove, _, { } board, _) => new Dismisses(by, [board]),
            (RuleIds.RemoveChair, _, _, { } chair) => new Dismisses(by, [chair]),
            (RuleIds.Admit, { } members, _, _) => new Admits(by, members),
            (RuleIds.Expel, { } members, _, _) => new Expels(by, [members]),

            (RuleIds.Call, { } members, _, _) when by != members => new CallsSpecialMeetings(by, [members]),
            (RuleIds.Convene, { } members, _, _) when power.IsDraft => new Convenes(by, [members])
            {
                Tails = book.Meeting(BodyIds.Members, MeetingKind.Annual).Notice.Times is [{ Least.NominalDays: > 0 and var days }, ..]
                    ? [new Notice(days)]
                    : [],
            },
            (RuleIds.CallBoard, _, { } board, _) when by != board => new CallsSpecialMeetings(by, [board]),
            (RuleIds.Amend, _, _, _) => new Amends(by),
            (RuleIds.Dissolve, _, _, _) => new Dissolves(by),
            (RuleIds.Written, _, _, _) => new InWriting(by),
            _ => null,
        };

    // The rows of one decision are written with its power.
    private Rule? RuleOf(RuleRow row, OrganId body) =>
        (row.Id, row.Key.Case, Heads: CharterHeads.HeadsOf(row, charter, body)) switch
        {
            (RuleIds.Quorum, MeetingKind.Adjourned, { } least) => new AdjournedQuorum(
                body,
                row.Readings[0].Tests[0].Amount.Number == 0 ? null : new Portion(least, body)
            ),
            (RuleIds.Quorum, _, { } least) => new Quorum(body, new(least, body)),
            (RuleIds.Request, _, { } least) => new Requisitions(new(least, body), body),
            (RuleIds.Ordinary, null, _) when DecisionTails.ThresholdOf(row, charter, body) is { } vote => new DecidesPolicy(body)
            {
                Tails = [vote],
            },
            (RuleIds.Tie, null, _) when row.Tie == TieOutcome.CastingVote && BodyIds.IsMain(row.Key.Body) && Chair is { } chair =>
                new BreaksTies(chair, body),
            _ => null,
        };

    private WrittenRule? Fill(SeatRow row, SeatGroup group, OrganId body)
    {
        if (Find(group.By) is not { } by)
            return null;
        var part = ScenarioToPage.Named(charter, bodies.PartFilledBy(row.Body, group.By));
        var isShared = row.Choosers.Distinct().Skip(1).Any();
        Tail?[] tails =
        [
            Find(group.Consent) is { } consent ? new Consent(consent) : null,
            isShared && part is null && group.Seats > 0 ? new AtMost(group.Seats) : null,
        ];
        var rule = isShared && by == body ? new Coopts(by, part ?? body) : Choice(by, part ?? body);
        var same = book.Powers(RuleIds.Elect).Where(power => row.Body == BodyIds.Board && Find(power.Key.Body) == by);
        var sentence = group.Source ?? row.Sources.FirstOrDefault() ?? row.Overruled;
        return new(rule with { Tails = [.. tails.OfType<Tail>()] }, sentence, [row, .. same]);
    }

    private Rule Choice(OrganId by, OrganId body) =>
        CharterHeads.SizeOf(charter, by) == 1 ? new Appoints(by, [body]) : new Elects(by, [body]);
}
