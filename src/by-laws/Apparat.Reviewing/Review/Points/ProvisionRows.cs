using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The rows behind the provisions of a scenario, and behind its gaps. A clause that was written by hand is its writer's word.</summary>
internal sealed class ProvisionRows(ReviewContext rules)
{
    public Rulebook Book =>
        field ??= rules.Source.Book
            ?? (rules.IsDocument ? StoredRows.Of(rules.Roles!, rules.Scenario.Checks!, rules.Document) : new([], []));

    /// <summary>The rule that anybody who qualifies can join; null if there is none.</summary>
    public PowerRow? OpenDoor =>
        Book.Powers(RuleIds.Admit)
            .FirstOrDefault(way =>
                way.Key.Body == BodyIds.Automatic && Book.LimitsOf(way) is { IsLimited: false } limits && !limits.Consents.Any()
            );

    private List<WrittenRule> Written => field ??= [.. RulebookToScenario.For(Book, rules.Roles!).Write()];

    /// <summary>The rows from which a provision was written, as far as a point takes something from them.</summary>
    public ImmutableArray<Row> Behind(string provision, OrganId about, Basis basis)
    {
        var (clause, rule) = (rules.Clause(provision), rules.AsWritten(provision));
        if (!rules.IsDocument || rules.IsBinding(provision) || clause is { Says: null, DefaultOf: null })
            return [AsStated(rule, Certainty.Confirmed)];
        // The law fills a gap, so its rule holds if the gap is there.
        if (clause.DefaultOf is not null)
            return [.. rules.Roles!.Of(rule).Take(1).Select(claim => On(AnswerRows.KeyOf(claim.Question))).DefaultIfEmpty(new Doubt())];

        var isSlate = provision != Charter.SentenceOf(provision) && rule.TailOf<Slate>() is not null;
        var written = Written
            .Where(one => !isSlate && one.GivesSamePower(rule, about, rules.Roles!))
            .MaxBy(one => (one.Sentence?.Id == clause.Id.Text, one.Rule.Tails.SequenceEqual(rule.Tails)));
        var head = written?.Rows[0]
            ?? Unwritten(rule)
            ?? Suspension(rule, clause)
            ?? AsStated(rule, rules.IsFromRows ? Certainty.ReadByModel : Certainty.PleaseCheck);
        // A row no longer stands behind a rule that a motion has changed.
        if (IsAmended(clause, rule) && !Book.LimitsOf(head).SeemsToSpareVoters)
            return [AsStated(rule, head.Certainty) with { Chance = head.Chance }];
        if (rules.Scenario.Checks!.Confirmed.ContainsKey(clause.Id.Text))
            (head, basis) = (head with { Certainty = Certainty.Confirmed }, Basis.Power);

        return basis == Basis.Words ? [head, new Doubt()]
            : Book.LimitsOf(head).MayBeRestrained ? [head, new Doubt(Row.UsualChance)]
            : basis == Basis.Figure && written is not null && head is PowerRow power ? [head, MajorityOf(power, rule)]
            : [head];
    }

    /// <summary>The row that gives a rule, or else the one that says that the document has none.</summary>
    public Row On(RuleKey key)
    {
        var isOfAnyBody =
            key is
            {
                Body: BodyIds.Members,
                Id: RuleIds.Elect or RuleIds.ElectChair or RuleIds.Vacancy or RuleIds.Appeal or RuleIds.Expel or RuleIds.Admit
            };
        var figure = Book.Meetings.IsEmpty ? null : Book.Meeting(key.Body, key.Case).Find(key.Id);
        var own = Book.Rows.Where(row => isOfAnyBody ? row.Id == key.Id : row.Key == key).MaxBy(row => (row is not GapRow, row.Certainty));
        var seats = key.Id == RuleIds.Elect ? Book.Find<SeatRow>(BodyIds.Board) : null;
        return (own, figure) switch
        {
            _ when seats is { Trust: Trust.Sure } => seats,
            (_, { Part: not MeetingRuleKind.Majority, IsGiven: true, IsDraft: false, HasFigure: false, Sources: [] }) => new GapRow(key)
            {
                Certainty = figure.Certainty,
            },
            (not { IsGiven: true }, { Part: not MeetingRuleKind.Majority, Sources: [_, ..] })
                when figure.Key.Case == key.Case || key.Case is null => figure,
            (not null, _) => own,
            _ => new GapRow(key) { Certainty = Book.IsComplete ? Certainty.ReadByModel : Certainty.PleaseCheck },
        };
    }

    // Stands for a provision that no row of the rulebook gives, such as the election of a treasurer.
    private static PowerRow AsStated(Rule rule, Certainty certainty) =>
        new(RuleKey.None)
        {
            Certainty = certainty,
            Chance = Row.PastUnweighed,
            LeewayAsRead = ScenarioRows.LeewayOf(rule),
        };

    private bool IsAmended(Clause clause, Rule rule) =>
        rules.Source.Drafted is { } drafted
        && !ReferenceEquals(drafted, rules.Scenario.Charter)
        && !drafted.Clauses.Where(old => old.Id == clause.Id).SelectMany(old => old.Rules).Any(old => old.Tails.SequenceEqual(rule.Tails));

    // Its row does not say whether a suspended member loses their vote.
    private PowerRow? Suspension(Rule rule, Clause clause) =>
        (
            from power in Book.Powers(RuleIds.Suspend)
            where rule is Suspends && power.Sources.Any(cited => cited.Id == clause.Id.Text)
            select power with
            {
                Chance = Row.PastUnweighed,
            }
        ).FirstOrDefault();

    // No rule is written from a row that says only "a committee", or that a body has some part. A frame has then read more.
    private PowerRow? Unwritten(Rule rule) =>
        (
            from claim in rules.Roles!.Of(rule)
            from power in Book.Powers(AnswerRows.DecisionOf(claim.Question) ?? "")
            where power.Key.Body == claim.Answer && (power.IsShared || !BodyIds.IsMain(claim.Answer))
            select power
        ).FirstOrDefault();

    // A vote without a figure takes a simple majority about as often as not.
    private Row MajorityOf(PowerRow power, Rule rule) =>
        rule.TailOf<Threshold>() is not null && Book.Meeting(power.Key.Body).Find(power.Way) is { } majority ? majority : new Doubt(0.5);
}
