using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The points that follow from a few rows together. The linter has no finding for them, since a scenario lacks the words.</summary>
internal sealed class RulebookPoints(ReviewContext rules, OrganId board)
{
    /// <summary>A quorum of so few makes even a high majority easy to reach.</summary>
    private const int FewDirectors = 7;

    /// <summary>A quorum of so few does that too in a meeting of members whose number is not known.</summary>
    private const int FewMembers = 20;

    private readonly Rulebook _book = rules.Rows.Book;
    private readonly PowerWording _powers = new(rules.Rows.Book);

    private bool IsElected => rules.Elections(board).Any(election => rules.AreMembers(election.Holder));

    private RuleRow Quorum => field ??= _book.Meeting(BodyIds.Members).Quorum;

    public IEnumerable<Point> All()
    {
        Point?[] ofAnyBoard = [InsiderSeats(), SoleAppointer(), .. OutsideAmenders()];
        Point?[] ofElected = IsElected
            ? [NoTerm(), Dismissal(), SmallMeetingAmends(), InsiderQuorum(), QuorumNeedsOfficers(), BlockedAmendments()]
            : [];
        Point?[] overVoters = rules.Members is null
            ? []
            :
            [
                Gate(RuleIds.Expel, Loophole.Expelling),
                Gate(RuleIds.Admit, Loophole.Admitting),
                Gate(RuleIds.Nominate, Loophole.Vetting),
                Blackball(),
            ];
        return ofAnyBoard.Concat(ofElected).Concat(overVoters).OfType<Point>();
    }

    private Point Of(string key, PointKind kind, OrganId body, params Row[] rows) =>
        Point.Of(rules, key, kind, body, rows.SelectMany(row => row.Sources.Take(1)).Select(sentence => sentence.Id)) with
        {
            Rows = [.. rows],
            Actor = _powers.Holder(rows[0].Key.Body),
        };

    private Point Of(string key, params Row[] rows) => Of(key, PointTable.Kinds[key], board, rows);

    private RequiredCount? VoteOf(PowerRow power) =>
        _book.Meeting(power.Key.Body).Find(power.Way) is { } majority ? RowAnswers.CountsOf(majority).FirstOrDefault() : null;

    private static bool IsAtMost(Quantity amount, int oneIn) => amount.IsShare && oneIn * amount.Number <= amount.OutOf;

    private static bool NeedsConsent(Row row) => row.Conditions.Any(one => one.Kind == ConditionKind.Consent);

    // A mere guess at the seats is asked about where the review opens.
    private Point? InsiderSeats()
    {
        const string Key = "CAP001:seats";
        if (rules.Source.Seating is not { Majority: [_, ..] } seating || _book.SeatsOf(BodyIds.Board) is not { Trust: Trust.Sure } seats)
            return null;
        var sentences = seats.Groups.Where(group => group.By.IsInsider).Select(group => group.Source?.Id).OfType<string>();
        return Point.Of(rules, Key, PointTable.Kinds[Key], board, sentences.Union(seating.Clauses.Select(clause => clause.Id))) with
        {
            Rows = seats.IsGiven ? [seats] : [seats, new Doubt()],
        };
    }

    private Point? SoleAppointer()
    {
        if (_book.SeatsOf(BodyIds.Board) is not { Trust: Trust.Sure, Groups: [{ Consent: null, By: var by }] } seats)
            return null;
        var point = by.Role switch
        {
            BodyIds.Chair => Of("CAP001:chair", seats) with { Grade = IsChairUnelected() ? Grade.Error : Grade.Warning },
            BodyIds.Officer
            or BodyIds.Committee when rules.Chain?.Ends != ChainEnd.Members && _book.Powers(RuleIds.Elect).All(way => way.IsSure) => Of(
                "CAP001:appointer",
                LoopholeTable.KindOf(Loophole.Successor),
                board,
                seats,
                new Doubt()
            ),
            _ => null,
        };
        return point is null ? null : point with { Actor = _powers.Holder(by.Id) };
    }

    private bool IsChairUnelected() =>
        _book.SeatsOf(BodyIds.Chair)?.Choosers.All(by => by.Id == BodyIds.Chair)
        ?? rules.Rows.On(new(BodyIds.Members, RuleIds.ElectChair)).IsSure;

    private IEnumerable<Point> OutsideAmenders() =>
        from power in _book.Powers(RuleIds.Amend)
        let holder = power.Key.Body
        where power.IsGiven && !NeedsConsent(power) && power.Conditions.All(one => one.Approver.Length == 0)
        where holder != BodyIds.Board && !_book.IsElectorate(holder) && _book.SeatsOf(holder) is null
        from body in rules.Scenario.Charter.Organs.Where(organ =>
            organ.Name.Equals(_book.NameOf(holder), StringComparison.OrdinalIgnoreCase)
        )
        select Of(
            $"CAP007:{body.Name}",
            PointTable.Kinds["CAP007"],
            body.Id,
            [power, .. power.Conditions.Select(one => new Doubt { Unweighed = one.Sources })]
        );

    private Point? NoTerm()
    {
        if (rules.Charter.SizeOf(board) == 1 || rules.Term(board) is not null)
            return null;
        var election = rules.Clause(rules.Elections(board).First(one => rules.AreMembers(one.Holder)).Provision);
        return Point.Of(rules, $"TEN002:{rules[board].Name}", PointTable.Kinds["TEN002"], board, [election.Id.Text]) with { Clauses = [] };
    }

    // Two thirds protect a minority, but not the voters' choice: that is undone if the same people fill the seat, or if few must be there.
    private Point? Dismissal()
    {
        var removals = _book.Powers(RuleIds.Remove).Where(way => !_book.IsElectorate(way.Key.Body) && !_book.IsOnePerson(way.Key.Body));
        if (
            removals.Where(way => !NeedsConsent(way)).MinBy(way => _book.LimitsOf(way).SeemsToSpareVoters)
            is not { Key.Body: var holder } removal
        )
            return null;
        var (vote, quorum) = (VoteOf(removal), _book.Meeting(holder).Quorum);
        var refill = _book
            .Powers(RuleIds.Vacancy)
            .FirstOrDefault(way => way.Key.Body == holder && !way.IsShared && !_book.LimitsOf(way).SeemsToSpareVoters);
        var isEasy = holder == BodyIds.Board && (vote is null || IsAtMost(vote.Amount, 2));
        var isThin =
            vote?.Base is not > MajorityBase.Present
            && RowAnswers.CountsOf(quorum).Any(count => count.Amount is { IsShare: false, Number: <= FewDirectors });
        Row[]? further = (refill, isEasy, isThin) switch
        {
            ({ Trust: Trust.Sure }, _, _) or (not null, false, false) => [refill],
            (_, true, _) => [],
            (_, _, true) => [quorum, new Doubt()],
            _ => null,
        };
        return further is null
            ? null
            : Of("CAP006:dismissing", [removal, .. further]) with
            {
                Grade = _book.LimitsOf(removal).Leeway == Leeway.Routine ? Grade.Note : Grade.Warning,
            };
    }

    private Point? SmallMeetingAmends()
    {
        var power = _book.Powers(RuleIds.Amend).FirstOrDefault(way => way.Key.Body == BodyIds.Members && !NeedsConsent(way));
        if (
            power is null
            || !Quorum.IsSure
            || RowAnswers.CountsOf(Quorum).FirstOrDefault() is not { } quorum
            || rules.Members is not { } members
        )
            return null;
        var (vote, decision) = (VoteOf(power), _book.Meeting(BodyIds.Members).FindDecision(power.Way));
        if (
            vote is { Base: > MajorityBase.Present } or { Amount.OutOf: 1 }
            || decision?.OwnQuorum is not null
            || ConsentOfBoard(power) is not null
        )
            return null;
        var isBare = vote is not null && IsAtMost(vote.Amount, 2);
        var oneIn = isBare ? 4 : 10;
        Quantity[] figures = quorum.OrNumber is { } number ? [quorum.Amount, new(number)] : [quorum.Amount];
        var hasHighFloor = quorum.Floor is { } floor && !IsSmall(new(floor));
        if (hasHighFloor || !(quorum.TakesFewer ? figures.Any(IsSmall) : figures.All(IsSmall)))
            return null;
        var countsThoseWhoCome =
            decision?.Majority is { HasFigure: true } majority
            && !(majority.IsDraft && majority.Unread.Any(proviso => proviso.CanSink))
            && majority.Readings.SelectMany(reading => reading.Tests).All(test => test.Base <= MajorityBase.Present);
        Row[] rows = countsThoseWhoCome ? [Quorum, power] : [Quorum, power, new Doubt()];
        return Of($"MTG002:{rules[members].Name}", PointTable.Kinds["MTG002:amending"], members, rows) with
        {
            // Ten members, or a tenth, is the usual quorum of a club.
            IsUsual = !isBare && quorum.Needed(100) >= 10,
        };

        bool IsSmall(Quantity figure) =>
            figure.IsShare ? IsAtMost(figure, oneIn) : figure.Number <= (rules.SureSize(members) / oneIn ?? FewMembers);
    }

    // With two thirds of a bare quorum, the board carries most votes without anybody else.
    private Point? InsiderQuorum()
    {
        var quorum = RowAnswers.CountsOf(Quorum).FirstOrDefault();
        var count = rules.Members is { } members ? rules.SureSize(members) : null;
        var heads =
            count is { } known ? quorum?.Needed(known)
            : quorum is { Amount.IsShare: false } ? quorum.Amount.Number
            : quorum?.OrNumber;
        var size = _book.Find<SizeRow>(BodyIds.Board);
        var seats = rules.SureSize(board) ?? size?.Most ?? rules.Charter.SizeOf(board);
        if (heads is not > 1 || 3 * seats < 2 * heads)
            return null;
        var growsWithMembers = quorum is { OrNumber: not null, TakesFewer: false } && count is null;
        Row? open =
            growsWithMembers ? new Doubt()
            : rules.SureSize(board) is null ? (Row?)size ?? new Doubt()
            : null;
        return Of("MTG002:insiders", Quorum) with { Rows = open is null ? [Quorum] : [Quorum, open] };
    }

    private Point? QuorumNeedsOfficers() =>
        Quorum.NeedsOfficers ? Of("MTG004:officers", new Doubt(Row.UsualChance) { Sources = Quorum.Sources }) : null;

    // Proofreading finds the plainest wordings of this.
    private Point? BlockedAmendments()
    {
        var ways = _book.Powers(RuleIds.Amend).Where(way => way.Key.Body == BodyIds.Members).ToList();
        if (ways is [] || ways.Exists(way => ConsentOfBoard(way) is null) || rules.Findings.Any(finding => finding.Rule.Id == "PRF007"))
            return null;
        var (point, consent) = (Of("CAP011:amending", ways[0]), ConsentOfBoard(ways[0])!);
        return point with { Rows = [consent], Clauses = [.. rules.Document.Quote(consent.Sources).Union(point.Clauses)] };
    }

    private Row? ConsentOfBoard(PowerRow amending) =>
        _book.Powers(RuleIds.ConsentTo(RuleIds.Amend)).FirstOrDefault(way => way is { Key.Body: BodyIds.Board, IsSure: true })
        ?? amending
            .Conditions.Where(one => one is { Bodies: [BodyIds.Board], Case: "" })
            .Select(one => amending with { Sources = one.Sources })
            .FirstOrDefault();

    private Point? Blackball()
    {
        var admission = _book.Powers(RuleIds.Admit).FirstOrDefault(way => way is { Key.Body: BodyIds.Members, IsSure: true });
        var takesHighShare = rules.Charter.Rules.Any(one =>
            one.Rule is Admits && !BareMajorityThreshold.Includes(ScenarioToPage.MajorityOf(one.Rule))
        );
        return admission is not null && takesHighShare ? Of("CAP008:minority", admission, new Doubt()) : null;
    }

    private bool HasPartInFinalExpulsion(PowerRow way) =>
        way is { Id: RuleIds.Expel, Key.Body: BodyIds.Board, IsShared: true, Certainty: not Certainty.PleaseCheck }
        && !_book.LimitsOf(way).HasFairAppeal;

    // The linter sees such a power only where the scenario says who chooses its holder, and that they act alone.
    private Point? Gate(string decision, Loophole kind)
    {
        var ways = _book.Powers(decision).ToList();
        var isLeftToAFew = ways.TrueForAll(way => _book.RoleOf(way.Key.Body) is BodyIds.Chair or BodyIds.Officer or BodyIds.Committee);
        var power = ways.Find(way => isLeftToAFew || HasPartInFinalExpulsion(way));
        return power is { IsSure: true, Sources: [_, ..] }
            ? Of($"{LoopholeKey.RuleOf(kind)}:{rules[board].Name}", LoopholeTable.KindOf(kind), board, power, new Doubt())
            : null;
    }
}
