using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Makes a point of one finding of the linter: it names the body at risk, the provision that is the cause, and their rows.</summary>
internal sealed class LinterPoint(ReviewContext rules, Finding finding)
{
    /// <summary>A larger "board" may well be the assembly, whose power to amend is no weak point.</summary>
    private const int MostSeats = 40;

    private readonly string _head = PointTable.HeadOf(finding.Rule.Id);
    private readonly List<OrganId> _bodies = rules.Bodies(finding);
    private readonly ImmutableArray<string> _evidence = [.. finding.Evidence.Where(one => one.Clause is not null).Select(one => one.Name)];

    /// <summary>Null if it is about no body that matters.</summary>
    public Point? Make()
    {
        if (_bodies is [] || BodyAtRisk() is not { } body)
            return null;
        var power = PowerOver(body);
        var hasWords = PointTable.Kinds.ContainsKey(_head) && (power is not null || _head is not ("CAP001" or "CAP003"));
        var provisions = hasWords ? ProvisionsOf(body, power) : _evidence;
        var kind = hasWords ? KindOf(body, provisions) : FallbackStory.Kind;
        var actor = power?.Holder ?? (_head is "CAP004" or "CAP005" or "CAP008" ? rules.Rule(provisions[0]).Decider : null) ?? _bodies[0];
        var subject = _head == "LAW001" ? provisions[1] : rules[rules.Whole(body)].Name;
        var restsOnGap = kind.Basis == Basis.Gap && rules.IsDocument;
        var point = new Point($"{_head}:{subject}", kind, body, [Placed(body, provisions)])
        {
            Actor = rules.The(actor),
            Provisions = provisions,
            Rows = restsOnGap ? [] : [.. provisions.SelectMany(provision => rules.Rows.Behind(provision, body, kind.Basis))],
            Clauses = [.. restsOnGap ? [] : ClausesOf(body, provisions)],
        };
        // A point that names the consent is not in doubt for it.
        if (kind == PointTable.Kinds["CAP007"] && point is { Approver: not null, Rows: [var cause, ..] })
            point = point with { Kind = PointTable.Kinds["CAP007:approved"], Rows = cause.IsGiven ? point.Rows : [cause] };
        var grader = new PointGrader(rules, point, actor);
        point = point with { Grade = hasWords ? grader.Grade() : FallbackStory.GradeOf(rules, finding), IsUsual = grader.IsUsual() };
        return rules.IsDocument && NeedsMoreThanRows(point) ? point with { Rows = point.Rows.Add(new Doubt()) } : point;
    }

    // A scenario has no rule for an open door, so that finding cites the election.
    private IEnumerable<QuotedClause> ClausesOf(OrganId body, ImmutableArray<string> provisions) =>
        _head == "CAP009" && rules.IsDocument
            ? rules.Document.Quote(rules.Rows.OpenDoor?.Sources ?? [])
            : provisions.SelectMany(provision => rules.Quote(provision, body)).Distinct();

    private bool NeedsMoreThanRows(Point point) =>
        _head switch
        {
            // No row says how long somebody stays who was appointed to a vacancy.
            "CAP006" => point.Grade == Grade.Warning && rules.Rule(point.Provisions[0]).TailOf<RestOfTerm>() is null,
            "CAP007" => rules.Charter.SizeOf(point.Body) > MostSeats && point.Rows is [{ IsGiven: false }],
            _ => false,
        };

    private OrganId? BodyAtRisk() =>
        _head switch
        {
            "CAP002" => _bodies.MinBy(body => body.Index),
            "CAP003" when Expulsion() is { } expulsion => ElectedBy(expulsion.Held),
            "CAP008" => ElectedBy(rules.Norm<AdmissionNorm>(finding).Norm.Members),
            "CAP005" or "CAP017" or "BAL002" or "INF003" or "TEN004" => _bodies[^1],
            "CAP006" when rules.IsFromRows => rules.Whole(_bodies[0]),
            "BAL001" => _bodies.Skip(1).DefaultIfEmpty(_bodies[0]).MaxBy(rules.Charter.SizeOf),
            "MTG005" => First(_bodies.Where(rules.AreMembers).Select(rules.Charter.Graph.WhoMeets)),
            "GAP004" => First(
                _bodies.Where(NeedsQuorum).OrderBy(body => (!rules.AreMembers(body), !rules.IsSilent(ByLawTopic.Quorum, body)))
            ),
            _ when finding.Rule.Category == LintCategory.Silence => First(_bodies.Where(rules.HasPower)),
            _ => _bodies[0],
        };

    // For the rules whose findings cite several powers, the one that does the harm. For those on tenure, the election.
    private InfluenceEdge? PowerOver(OrganId body) =>
        _head switch
        {
            "CAP001" => Powers(body, Hold.Fill).MinBy(power => rules.Rule(power.Provision) is FillsVacancies),
            "CAP003" => Expulsion(),
            "CAP006" => Powers(body, Hold.Fill).FirstOrDefault(),
            "CAP016" or "CAP017" => Powers(body, Hold.Remove, Hold.Expel)
                .MinBy(power => (LimitsOf(power).SeemsToSpareVoters, LimitsOf(power).IsLimited)),
            "BAL001" => Powers(body, Hold.List).FirstOrDefault(),
            "TEN001" => rules.Elections(body).FirstOrDefault(election => election.Holder != body),
            "TEN002" => rules.Elections(body).FirstOrDefault(election => election.From != election.To),
            _ => null,
        };

    private ImmutableArray<string> ProvisionsOf(OrganId body, InfluenceEdge? power) =>
        _head switch
        {
            "CAP002" or "CAP015" or "BAL002" or "LAW001" => _evidence,
            "CAP005" => [_evidence[^1], .. rules.Fillings(rules.Rule(_evidence[^1]).Decider!.Value, body).Take(1)],
            "CAP004" or "MTG003" => [.. _evidence.Reverse()],
            "CAP008" => [rules.Norm<AdmissionNorm>(finding).Name],
            "GAP004" => [DecisionsOf(body).First()],
            "TEN001" or "TEN002" => power is null ? [] : [.. _evidence.Take(1).Union([power.Provision])],
            _ => power is null ? [.. _evidence.Take(1)] : [power.Provision],
        };

    private PointKind KindOf(OrganId body, ImmutableArray<string> provisions) =>
        PointTable.Kinds[
            _head switch
            {
                "CAP007" when rules.Members is null => "CAP007:alone",
                "MTG002" or "MTG004" when rules.Rule(provisions[0]).NormOf<MatterQuorumNorm>() is not null => "MTG002:matter",
                "MTG002" when rules.People(rules.Norm<QuorumNorm>(finding).Norm) > rules.Charter.UsuallyPresent(body) => "MTG002:high",
                // Only the board has a row for its term. If unread words may give another body one, just the lack of a recall is left.
                "TEN002" when body != rules.Board && !rules.IsSilent(ByLawTopic.Term, body) => "TEN001",
                _ => _head,
            }
        ];

    private static OrganId? First(IEnumerable<OrganId> bodies) => bodies.Cast<OrganId?>().FirstOrDefault();

    private IEnumerable<InfluenceEdge> Powers(OrganId body, params Hold[] kinds) =>
        rules.Powers(finding, kinds).Where(power => rules.IsWithin(power.Held, body));

    private InfluenceEdge? Expulsion() =>
        rules
            .Powers(finding, Hold.Expel, Hold.Remove)
            .Where(power => rules.AreMembers(power.Held))
            .MaxBy(power => (!LimitsOf(power).SeemsToSpareVoters, power.Hold, !LimitsOf(power).IsLimited));

    private RowLimits LimitsOf(InfluenceEdge power) =>
        rules.Rows.Book.LimitsOf(rules.Rows.Behind(power.Provision, power.Held, Basis.Power)[0]);

    private OrganId? ElectedBy(OrganId members)
    {
        if (rules.Board is { } board)
            return rules.Elections(board).Any(election => rules.Charter.SameMeet(election.Holder, members)) ? board : null;
        var elected = rules
            .Powers(finding, Hold.Fill)
            .Where(election => rules.Charter.SameMeet(election.Holder, members))
            .Select(election => election.Held);
        return First(elected.Intersect(_bodies).Select(rules.Whole)) ?? rules.ElectedBy(members);
    }

    private bool NeedsQuorum(OrganId body)
    {
        var isChosenOrSovereign = rules.AreMembers(body) || rules.Elections(body).Any();
        var countsTheAbsent = rules.Charter.ActsOf(body).Any(act => act.Rule is DecidesPolicy && !IsByTurnout(act.Rule, body));
        var isMeeting = rules.Charter.SizeOf(body) >= 3 && DecisionsOf(body).Any();
        return isChosenOrSovereign && isMeeting && rules.HasPower(body) && !countsTheAbsent;
    }

    // People who only elect hold a ballot, and no meeting.
    private IEnumerable<string> DecisionsOf(OrganId body) =>
        from act in rules.Charter.ActsOf(body)
        where act.Rule is Amends or Expels or Dismisses or ActsFor or DecidesPolicy
        where IsByTurnout(act.Rule, body) && act.Rule.TailOf<Consent>() is null
        orderby act.Rule is not Amends
        select act.Name;

    private static bool IsByTurnout(Rule rule, OrganId body) => rule.By(body).Majority.Base <= MajorityBase.Present;

    // A finding is marked at its cause. The law has no line in the user's files.
    private Finding Placed(OrganId body, ImmutableArray<string> provisions) =>
        finding with
        {
            Cause = provisions
                .Select(rules.Clause)
                .Where(clause => clause.DefaultOf is null)
                .SelectMany(clause => finding.Evidence.Where(one => one.Clause == clause.Id && one.Place.Line > 0))
                .FirstOrDefault()
                ?.Place,
            Caveat = rules.Recognised(provisions.Concat(_evidence), body),
        };
}
