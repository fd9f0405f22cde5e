namespace Apparat.Rulebooks;

/// <summary>A row that the search needs and does not have.</summary>
/// <param name="Key">As it is confirmed.</param>
/// <param name="Topic">What it says.</param>
/// <param name="Decision">The id of the decision that it belongs to, if any.</param>
internal sealed record MissingRow(RuleKey Key, RowTopic Topic, string Decision = "");

internal enum RowTopic
{
    Size,
    Seats,
    Deciders,
    Free,
    Scope,
    Consent,
    Majority,
    Quorum,
    Notice,
    Term,
    Method,
    Request,
    Within,
    Occasion,
    Interval,
    Wait,
}

/// <summary>Finds the rows that a person must give. In a model's reading, a row that is left out means that the rules are silent.</summary>
/// <remarks>
/// A row that can open a route is needed before the search. One that can only make a route dearer or slower is needed once a route rests on it.
/// </remarks>
/// <param name="organisation">The rows that are settled.</param>
/// <param name="draft">All rows, with the guesses.</param>
internal sealed class NeededRows(Organisation organisation, Rulebook draft)
{
    private readonly Rulebook _book = organisation.Book;

    // A fixed number is worth a question only if some sentence speaks of raising it.
    private bool MayGrow =>
        _book.Find<SizeRow>(BodyIds.Board) is { } size && size.Least == size.Most
            ? !organisation.Facts.OnExtraSeats.IsEmpty
            : organisation.Board is { HasSize: true, Room: not 0 };

    private bool IsExpulsionPlainlyFinal =>
        organisation.Chain.Links.Exists(link => link.Kind == LinkKind.Admits && link.Rows.All(row => !row.IsGiven));

    public IEnumerable<MissingRow> Before(ControlGroup group)
    {
        var open = _book.IsReadByModel
            ? OnSeats().Where(row => row is { Topic: RowTopic.Seats, Key.Body: BodyIds.Board }).Concat(OnDiscretion())
            : group switch
            {
                ControlGroup.Directors => [.. OnSeats(), .. OnDiscretion(), .. OnInsiders()],
                ControlGroup.Office => OnOffices(),
                ControlGroup.Members when organisation.HasMembers => OnMembers(),
                _ => [],
            };
        return open.Where(row => !Has(row));
    }

    public IEnumerable<MissingRow> For(Route route)
    {
        if (_book.IsReadByModel)
            return route.Acts.SelectMany(Unreadable);
        // Where one person is enough, the price of their appointees changes nothing.
        var isOutdone = route.Group is { Kind: ControlGroup.Office, Size: not 1 } && organisation.Entrenched is not null;
        return isOutdone ? [] : route.Acts.SelectMany(act => For(act, route)).Where(row => !Has(row));
    }

    private static MissingRow Deciders(string decision) => new(DecidersRow.KeyOf(decision), RowTopic.Deciders, decision);

    private static MissingRow Of(PowerRow power, string name, RowTopic topic) =>
        new(new(power.Key.Body, $"{power.Way}-{name}"), topic, power.Id);

    // A model's row whose words could not be read is no silence.
    private IEnumerable<MissingRow> Unreadable(Act act) =>
        from row in new[] { _book.Meeting(act.Vote.Body.Id).Find(act.Decision.Power.Way) }
        where
            act.Kind > ActKind.Elect
            && Organisation.Discretionary.Contains(act.Decision.Power.Id)
            && row is { Certainty: Certainty.ReadByModel, HasFigure: false, Sources: [_, ..] }
        select new MissingRow(row.Key, RowTopic.Majority, act.Decision.Power.Id);

    private bool Can(string decision, bool byMembers) => organisation.Ways(decision).Any(way => way.Body.IsMembers == byMembers);

    private IEnumerable<MissingRow> OnSeats()
    {
        if (organisation.Board.IsSizeAssumed)
            yield return new(new(BodyIds.Board, "size"), RowTopic.Size);
        foreach (var body in organisation.Bodies.Where(body => !body.IsElectorate && !body.IsFinal && body.Classes.IsEmpty))
            yield return new(new(body.Id, RuleIds.Seats), RowTopic.Seats);
    }

    private IEnumerable<MissingRow> OnDiscretion() =>
        Organisation
            .Discretionary.SelectMany(_book.Powers)
            .Where(power => power.Key.Body != BodyIds.Automatic || power.Id == RuleIds.Admit)
            .Select(power => Of(power, "free", RowTopic.Free));

    private IEnumerable<MissingRow> OnInsiders()
    {
        yield return Deciders(RuleIds.Amend);
        yield return Deciders(RuleIds.Remove);
        if (Can(RuleIds.Remove, byMembers: false))
            yield return Deciders(RuleIds.Vacancy);
        if (MayGrow)
            yield return Deciders(RuleIds.Add);
        if (organisation.Board.Classes.Any(seats => seats.IsByMembers))
            yield return Deciders(RuleIds.Nominate);
        if (organisation.HasMembers)
            yield return Deciders(RuleIds.Admit);
        if (Can(RuleIds.Admit, byMembers: false))
            yield return Deciders(RuleIds.Expel);
        if (Can(RuleIds.Admit, byMembers: false) && Can(RuleIds.Expel, byMembers: false) && !IsExpulsionPlainlyFinal)
            yield return Deciders(RuleIds.Appeal);
    }

    // Appointed seats without a term never come up, so no route would lead to that question. Somebody who is entrenched need not wait for them.
    private IEnumerable<MissingRow> OnOffices()
    {
        if (organisation.Entrenched is not null)
            yield break;
        foreach (var body in organisation.Behind(organisation.Board.Classes.Select(organisation.ElectionOf)).Union([organisation.Board]))
        {
            if (
                (body.IsBoard && body.Classes.Any(seats => seats.Chooser is not (BodyIds.Members or BodyIds.Board)))
                || body.Classes.Any(seats => !BodyIds.IsMain(seats.Chooser))
            )
                yield return new(new(body.Id, "term"), RowTopic.Term);
        }
    }

    private IEnumerable<MissingRow> OnMembers()
    {
        foreach (
            var tier in organisation.Bodies.Where(body => !body.IsBoard && body.Classes.Any(seats => seats.IsByMembers && IsOpen(seats)))
        )
            yield return new(new(tier.Id, "term"), RowTopic.Term);
        if (Can(RuleIds.Remove, byMembers: true))
            yield return Deciders(RuleIds.Vacancy);
        if (!new[] { RuleIds.Amend, RuleIds.Remove, RuleIds.Add }.Any(decision => Can(decision, byMembers: true)))
            yield break;
        yield return Deciders(RuleIds.Call);
        yield return new(new(BodyIds.Members, "meets"), RowTopic.Interval);
    }

    private bool IsOpen(ChosenSeats seats) =>
        organisation.ElectionOf(seats).Nominations is var ways && (ways.IsEmpty || ways.Any(way => way.Body.IsMembers));

    private IEnumerable<MissingRow> For(Act act, Route route)
    {
        var (power, vote, body) = (act.Decision.Power, act.Vote, act.Vote.Body);
        if (route.Group.AreNew)
            yield return new(new(BodyIds.Members, "wait"), RowTopic.Wait);
        if (act.Kind == ActKind.Call)
        {
            yield return new(new(body.Id, RuleIds.Request), RowTopic.Request);
            yield return Of(power, "within", RowTopic.Within);
        }
        var dependsOnTerm = route.IsKeeping ? act is { Kind: ActKind.Remove, Target: BodyIds.Board } : act.Kind == ActKind.Elect;
        if (dependsOnTerm)
            yield return new(new(act.Target, "term"), RowTopic.Term);
        if (act is { Kind: ActKind.Elect, Classes: [{ IsByMembers: true, Branches: null, Seats: > 1 } elected] })
            yield return new(new(elected.Body.Id, "method"), RowTopic.Method);
        if ((act.Kind == ActKind.Amend && act.Decision.Consents.IsEmpty) || _book.LimitsOf(power).PossibleConsent is not null)
            yield return Of(power, "needs", RowTopic.Consent);
        if (power.Id is RuleIds.Remove or RuleIds.Vacancy && organisation.Board.Classes.DistinctBy(seats => seats.Chooser).Count() > 1)
            yield return Of(power, "of", RowTopic.Scope);
        if (route is { Group.Kind: ControlGroup.Office, IsKeeping: false } && body is { HasSize: false, Classes: [_, ..] })
            yield return new(new(body.Id, "size"), RowTopic.Size);
        if (vote.IsPetition || body.Size == 1 || _book.Find<OutsideRow>(body.Id) is { IsOutside: true })
            yield break;
        if (act is { Kind: ActKind.Amend or ActKind.Remove or ActKind.Add or ActKind.Expel, Target: BodyIds.Board })
            yield return new(new(body.Id, power.Way), RowTopic.Majority, power.Id);
        if (!act.Decision.NeedsMeeting)
            yield break;
        if (body.IsMembers || act.Remaining is not null)
            yield return new(
                new(body.Id, RuleIds.Quorum, body.IsMembers && _book.Meeting(body.Id).Quorum.IsGiven ? vote.Kind : null),
                RowTopic.Quorum
            );
        if (!body.IsMembers || vote.Kind == MeetingKind.Annual)
            yield break;
        if (act.Kind == ActKind.Amend)
            yield return Of(power, "at", RowTopic.Occasion);
        var longer = LongerNotice(power, vote.Kind);
        if (longer is not null)
            yield return new(new(body.Id, longer.Id, vote.Kind), RowTopic.Notice, power.Id);
        if (longer is null || !vote.Rows.Notice.IsGiven)
            yield return new(new(body.Id, RuleIds.Notice, vote.Kind), RowTopic.Notice, power.Id);
    }

    // The notice that a decision seems to need beyond that of its meeting; null if it needs none.
    private RuleRow? LongerNotice(PowerRow power, MeetingKind kind)
    {
        var meeting = draft.Meeting(power.Key.Body, kind);
        return meeting.FindDecision(power.Way)?.Notice is { } own && RouteCalendar.Of(own) > RouteCalendar.Of(meeting.Notice) ? own : null;
    }

    private bool Has(MissingRow row) =>
        row switch
        {
            // These two are known body by body.
            { Topic: RowTopic.Deciders, Decision: RuleIds.Amend or RuleIds.Remove } => Has(new RuleKey(BodyIds.Board, row.Decision))
                && (!organisation.HasMembers || Has(new RuleKey(BodyIds.Members, row.Decision))),
            { Topic: RowTopic.Deciders, Decision: RuleIds.Call }
                when _book.Meeting(BodyIds.Members).Request is { IsGiven: true, HasFigure: false } => true,
            { Topic: RowTopic.Deciders } => _book.Rows.Any(known => known.Id == row.Decision),
            { Topic: RowTopic.Term } => _book.Find<RetirementRow>(row.Key.Body) is not null
                || _book.Find<TermRow>(row.Key.Body) is not null,
            { Topic: RowTopic.Majority or RowTopic.Quorum or RowTopic.Notice or RowTopic.Request } => _book
                .Meeting(row.Key.Body, row.Key.Case)
                .Find(row.Key.Id)
                is { IsGiven: true },
            _ => Has(row.Key),
        };

    private bool Has(RuleKey key) => _book.Rows.Any(known => known.Key == key);
}
