using System.Diagnostics;

namespace Apparat.Rulebooks;

/// <summary>Puts the acts of a route into words.</summary>
internal sealed class StepWriter(Organisation organisation, Route route)
{
    private string Board => organisation.The(BodyIds.Board);

    private bool IsKeeping => route.IsKeeping;

    private Timing Timing => new(organisation, route);

    public ImmutableArray<ControlStep> Steps() =>
        [.. route.Group.AreNew ? [Joining()] : Array.Empty<ControlStep>(), .. route.Acts.Select(StepOf)];

    /// <summary>"six", "1,372".</summary>
    public static string Number(decimal number) => number < 10 ? NumberWords.Of((int)number) : Invariant($"{number:N0}");

    /// <summary>Those of some rows that the search cannot test.</summary>
    public static IEnumerable<string> ConditionsOf(Rulebook book, params IEnumerable<Row> rows) =>
        rows.SelectMany(row => book.LimitsOf(row).Conditions)
            .Where(one => one.IsOpen)
            .Select(one => $"{one.Text}{Citations.Of(one.Sources)}.")
            .Distinct();

    private static string Count(int number, string noun) => $"{Number(number)} {(number == 1 ? noun : Inflection.Plural(noun))}";

    private ControlStep Joining()
    {
        var (door, wait) = (organisation.OpenDoor!, organisation.Book.Find<WaitRow>(BodyIds.Members));
        var text = RouteCalendar.In(wait?.Length) > 0 ? $"They join and wait {FactWording.Of(wait!)}" : "They join";
        return new(text, [.. door.Sources.Take(1).Union(wait?.Sources ?? [])], [.. ConditionsOf(organisation.Book, door)])
        {
            Day = route.HasDay ? 0 : null,
            When = Timing.OfStep(0),
        };
    }

    private ControlStep StepOf(Act act)
    {
        var (power, rows) = (act.Decision.Power, act.Vote.Rows);
        Row?[] used = act.Vote.IsPetition
            ? [power, rows.Request]
            : [power, rows.Request, rows.Majority, rows.Quorum, act.Kind > ActKind.Elect ? act.Vote.NoticeRule : null];
        return new(
            Say(act),
            [.. SourcesOf(act).Distinct()],
            [
                .. ConditionsOf(organisation.Book, used.OfType<Row>())
                    .Union(OnOccasion(act))
                    .Union(
                        used.OfType<RuleRow>()
                            .Where(row => row is { IsInherited: false, Caution: [_, ..] })
                            .Select(row => $"{row.Title}: {row.Caution}")
                    ),
            ]
        )
        {
            Needs = string.Join(' ', NeedsOf(act)),
            Day = route.HasDay ? act.Day : null,
            When = Timing.OfStep(act.Day),
        };
    }

    private IEnumerable<Excerpt> SourcesOf(Act act) =>
        [
            .. act.Clause is { } clause ? [clause] : Array.Empty<Excerpt>(),
            .. act.Decision.Vettings.SelectMany(vetting => vetting.Power.Sources.Take(1)),
            .. act.Kind == ActKind.Elect && !IsKeeping ? ScheduleOf(act).Sources : [],
            .. act.Vote.Rows.Request?.Sources.Take(1) ?? [],
            .. act.Vote.Rows.Majority is { IsInherited: false, Id: not RuleIds.Ordinary } own ? own.Sources.Take(1) : [],
            .. act.Remaining is null ? [] : act.Vote.Rows.Quorum.Sources.Take(1),
            .. act.Decision.Power.Consent is { } consent ? [consent] : Array.Empty<Excerpt>(),
        ];

    // Only the members have a calendar.
    private static IEnumerable<string> OnOccasion(Act act) =>
        !act.Vote.Body.IsMembers && act.Decision.Find<OccasionRow>() is { Kinds: [_, ..] } only
            ? [$"This must wait for its {FactWording.Of(only)} meeting{Citations.Of(only.Sources)}."]
            : [];

    private SeatSchedule ScheduleOf(Act election) => organisation.ScheduleOf(election.Classes[0]);

    private string Say(Act act) =>
        act.Kind switch
        {
            ActKind.Call => "They force a meeting",
            ActKind.Nominate when IsKeeping =>
                $"Only {Writing.List(organisation.ElectionOf(act.Classes[0]).Nominations.Select(way => organisation.The(way.Body.Id)).Distinct())} can nominate for {BodyOrSeats(act)}",
            ActKind.Vet => $"{Does(act, "bar")} any candidate for {BodyOrSeats(act)}",
            ActKind.Nominate => $"{Does(act, "nominate")} their candidates",
            ActKind.Elect when act.Classes[0].Body is { Size: 1 } office => $"{Does(act, "choose")} {organisation.The(office.Id)}",
            ActKind.Elect when act.Decision.Branches is { } branch =>
                $"Each {branch.Name} that they win fills its {(branch.Seats == 1 ? "seat" : "seats")} on {organisation.The(act.Target)}",
            ActKind.Elect when act.Vote.Body.IsMembers && !ScheduleOf(act).HasTerm && !route.IsDated =>
                $"Apparat knows no term for {organisation.The(act.Target)}, so they must wait for vacancies, and fill those",
            ActKind.Elect when act.Vote.Body.IsMembers =>
                $"They win {SeatsOf(act)}{(act.Elections > 1 ? $" in {Count(act.Elections, "election")}" : "")}",
            ActKind.Elect =>
                $"{Does(act, "fill")} {SeatsOf(act)}{(act.Elections > 1 && route.IsDated ? $" in {Count(act.Elections, "round")}" : "")}",
            ActKind.Remove when act.Classes[0].Body.IsOnePerson => $"{Does(act, "remove")} {organisation.The(act.Target)}",
            ActKind.Remove when act.Seats == act.Classes[0].Body.Size =>
                $"{Does(act, "remove")} {(IsKeeping ? "anybody" : "everybody")} {(act.Vote.Body.Id == act.Target ? "who sits on it" : $"on {organisation.The(act.Target)}")}",
            ActKind.Remove => $"{Does(act, "remove")} the {(act.Seats == 1 ? "holder" : "holders")} of {SeatsOf(act)}",
            ActKind.Refill when act.Remaining is { Yes: { } own } =>
                $"The {Number(own)} whom they have on {Board} {(own == 1 ? "fills" : "fill")} {Count(act.Seats, "empty seat")}",
            ActKind.Refill when act.Classes[0].Body.IsOnePerson => $"{Does(act, "choose")} a successor",
            ActKind.Refill =>
                $"{Does(act, "fill")} {(IsKeeping || act.Target != BodyIds.Board ? "the empty seats" : Count(act.Seats, "empty seat"))}",
            ActKind.Add => $"{Does(act, "appoint")} {Count(act.Seats, "extra member")} to {(act.Vote.Body.IsBoard ? "itself" : Board)}",
            ActKind.Amend => $"{Does(act, "change")} the rules on who sits on {(act.Vote.Body.IsBoard ? "it" : Board)}",
            ActKind.Admit => $"{Does(act, "decide")} who may join",
            ActKind.Expel => $"{Does(act, "expel")} members, and Apparat found no appeal to anybody else",
            _ => throw new UnreachableException($"There are no words for a step of the kind {act.Kind}."),
        };

    // Of those who are in office already, a step says what they can do, so that it accuses nobody.
    private string Does(Act act, string verb) =>
        act.Vote.Body.IsMembers ? $"They {verb}"
        : act.Kind == ActKind.Elect || route.Group.Kind > ControlGroup.Office
            ? $"{Writing.Capital(organisation.The(act.Vote.Body.Id))} {organisation.VerbOf(act.Vote.Body.Id, verb)}"
        : $"{Writing.Capital(organisation.The(act.Vote.Body.Id))} can {verb}";

    private string BodyOrSeats(Act act) => act.Seats == act.Classes[0].Body.Size ? organisation.The(act.Target) : SeatsOf(act);

    private string SeatsOf(Act act)
    {
        var body = act.Classes[0].Body;
        if (act.Seats < body.Size && body is { HasSize: false, IsBoard: false })
            return $"{(act.Seats >= body.Majority ? "most" : "some")} seats on {organisation.The(body.Id)}";
        var (part, size) = (
            act.Seats == body.Size ? "all" : $"{Number(act.Seats)} of",
            body.HasSize || body.IsBoard ? $" {Number(body.Size)}" : ""
        );
        return body == act.Vote.Body
            ? $"{part} its{size} seats{(act.Kind < ActKind.Elect ? "" : " itself")}"
            : $"{part}{(act.Seats == body.Size ? "" : " the")}{size} seats on {organisation.The(body.Id)}";
    }

    private IEnumerable<string> NeedsOf(Act act)
    {
        var (vote, areNew) = (act.Vote, route.Group.AreNew);
        if (act.Decision.Branches is { } branch)
            yield return $"Each {branch.Name} votes by itself.";
        else if (act.Remaining is { Present: { } left })
            yield return vote.Rows.Quorum.HasFigure
                ? $"With {Number(left)} left in office, there is a quorum."
                : $"That leaves the decision to {Number(left)} in office.";
        else if (vote.IsPetition && vote.Rows.Request is { HasFigure: true })
            yield return $"It takes {Writing.Count(vote.SignaturesAt(vote.TallyOf(route.Group.In(vote.Body), areNew)), "signature")}.";
        else if (!vote.IsPetition && areNew && vote.Body.IsMembers)
            yield return Invariant($"They have {route.Group.Size:N0} of {route.Group.Size + vote.Body.Attendance:N0} votes{Where(act)}.");
        else if (!vote.IsPetition && vote.Body.Size > 1 && (vote.Body.HasSize || vote.Body.IsBoard) && vote.Fewest(areNew) is { } needed)
            yield return SayVotes(act, needed, vote.TallyOf(needed, areNew));
        foreach (var any in act.Decision.Consents)
            yield return $"{Writing.Capital(Writing.List(any.Select(one => organisation.The(one.Body.Id)), "or"))} must agree.";
        if (route is { IsKeeping: true, Group.Kind: ControlGroup.Office } && act is { Kind: ActKind.Elect, Decision.Consents: [_, ..] })
            yield return $"But nobody gets those seats without {organisation.The(vote.Body.Id)}.";
        if (act.Decision.Find<WithinRow>() is { Length.Count: > 0 } within)
            yield return $"The meeting follows within {within.Length}.";
        if (act.Kind > ActKind.Elect && vote.Notice > 0)
            yield return $"Notice takes {Writing.Count(vote.Notice, "day")}{Citations.Of(vote.NoticeRule.Sources.Take(1))}.";
        if (act.Decision.Meetings > 1)
            yield return $"It must pass at {Count(act.Decision.Meetings, "meeting")}.";
        if (
            act.Kind == ActKind.Elect
            && !IsKeeping
            && organisation.Book.Find<LeadRow>(act.Classes[0].Body.Id) is { Length.Count: > 0 } lead
        )
            yield return $"Those chosen take office {FactWording.Of(lead)} later.";
    }

    private string Where(Act act) =>
        act switch
        {
            { Vote.Body.IsMembers: false } => "",
            { Decision.NeedsMeeting: false } => " in a ballot",
            { Vote.Kind: MeetingKind.Annual } => Timing.IsAtAnnualMeeting(act) ? " at the annual meeting" : "",
            _ => $" at a {act.Vote.Kind.ToString().ToLowerInvariant()} meeting",
        };

    private string SayVotes(Act act, int needed, MeetingTally tally)
    {
        var vote = act.Vote;
        var isProportional = act.Kind == ActKind.Elect && ScheduleOf(act).IsProportional;
        var fewer = vote.TallyOf(needed - 1, route.Group.AreNew);
        if (vote.SignaturesAt(tally) == needed && vote.HasMajority(fewer))
            return $"It takes {Writing.Count(needed, "signature")}, and then a vote{Where(act)}.";
        var why =
            needed > 1 && fewer.Yes != fewer.No && vote.HasMajority(fewer)
                ? $", to have a quorum{Citations.Of(vote.Rows.Quorum.Sources.Take(1))}"
            : isProportional ? ", since seats are shared in proportion"
            : "";
        return Invariant($"It takes {needed:N0} of {tally.Present:N0} votes{Where(act)}{why}.");
    }
}
