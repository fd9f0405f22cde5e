namespace Apparat.Rulebooks;

/// <summary>Names what some routes rest on and the rules do not say.</summary>
internal sealed class Assumptions(Organisation organisation, List<Route> routes)
{
    private IEnumerable<Act> Taking => routes.Where(route => route is { IsDated: true, IsKeeping: false }).SelectMany(route => route.Acts);

    private string NextOccasion =>
        routes.Exists(route => route.Acts.Any(new Timing(organisation, route).IsAtAnnualMeeting)) ? "annual meeting"
        : organisation.HasMembers ? "election"
        : "round of appointments";

    public IEnumerable<string> All() =>
        OnSizes().Concat(OnDays()).Concat(OnVotes()).Append("The group acts as one, and everybody else votes against it.").Distinct();

    /// <summary>Those that the user can replace by a figure or an answer.</summary>
    public IEnumerable<string> OnSizes()
    {
        var facts = organisation.Facts;
        var countsHeads = organisation.HasMembers && !routes.Exists(route => route.InBranches is not null);
        if (countsHeads && (facts.Members is null || facts.Turnout is null))
            yield return Invariant($"There are {facts.Roll:N0} members, and {facts.Voters:N0} of them vote.");
        foreach (var body in organisation.Bodies.Where(body => body.IsSizeAssumed && (body.HasSize || body.IsBoard)))
            yield return $"There are {Writing.Count(body.Size, "seat")} on {organisation.The(body.Id)}.";
        foreach (
            var limited in organisation.Board.Classes.Where(one =>
                one.Group.Amount == SeatCountQualifier.AtMost && one.Seats < one.Body.Size
            )
        )
            yield return $"{Writing.Capital(organisation.The(limited.Chooser))} {organisation.VerbOf(limited.Chooser, "fill")} {Writing.Count(limited.Seats, "seat")}, of at most {limited.Group.Seats}.";
        foreach (
            var vague in organisation
                .Bodies.Where(body => body.HasSize || body.IsBoard)
                .SelectMany(body => body.Classes)
                .Where(one => one.Group.Amount is SeatCountQualifier.Most or SeatCountQualifier.Few)
        )
            yield return $"{Writing.Capital(organisation.The(vague.Chooser))} {organisation.VerbOf(vague.Chooser, "fill")} {Writing.Count(vague.Seats, "seat")} on {organisation.The(vague.Body.Id)}.";
        foreach (var condition in organisation.Bodies.SelectMany(OnConditions))
            yield return condition;
        if (organisation.Board.Unexplained is > 0 and var seats)
            yield return $"Nobody can win {Writing.Count(seats, "seat")} on {organisation.The(BodyIds.Board)}: Apparat does not know who fills {(seats == 1 ? "it" : "them")}.";
    }

    private IEnumerable<string> OnConditions(SeatedBody body)
    {
        var book = organisation.Book;
        if (book.Find<FirstPeriodRow>(body.Id) is { } first && book.Find<HandoverRow>(body.Id) is null)
            yield return $"The first period of {organisation.The(body.Id)}, {first.Period}, has not ended{Citations.Of(first.Sources)}.";
        foreach (var exception in book.SeatsOf(body.Id)?.Exceptions ?? [])
            yield return $"The answer to this is no: “{exception.Question}”{Citations.Of(exception.Sources)}.";
    }

    private IEnumerable<string> OnDays()
    {
        var elected = Taking
            .Where(act => act.Kind == ActKind.Elect)
            .Select(act => act.Classes[0])
            .Where(seats => organisation.ScheduleOf(seats).IsAssumed)
            .ToList();
        if (elected is not [] || Taking.Any(act => act is { Kind: > ActKind.Elect, Vote.Kind: MeetingKind.Annual }))
            yield return $"The next {NextOccasion} is half a year away.";
        foreach (var seats in elected)
        {
            if (organisation.ScheduleOf(seats).EndsTogether)
                yield return $"All present terms {(seats.Body.Size == 1 ? "of" : "on")} {organisation.The(seats.Body.Id)} end then.";
        }
        if (Taking.Any(act => act.Call is { } call && call.Find<WithinRow>() is not { Length.Count: > 0 }))
            yield return "A meeting that members force is held as soon as its notice allows.";
        if (
            routes
                .SelectMany(route => route.Acts)
                .Any(act =>
                    act is { Kind: > ActKind.Elect, Vote: { Body.Size: > 1, Kind: not MeetingKind.Annual, NoticeRule.HasFigure: false } }
                )
        )
            yield return "Where Apparat knows no period of notice, none is needed.";
    }

    private IEnumerable<string> OnVotes()
    {
        var acts = routes.SelectMany(route => route.Acts).ToList();
        if (acts.Exists(act => act.Kind == ActKind.Refill && act.Decision.Power.Id != RuleIds.On(RuleIds.Vacancy, act.Target)))
            yield return "Those who fill a seat also fill it after a removal.";
        var bodies = acts.Select(act => act.Vote.Body).Where(body => body.Size > 1).DistinctBy(body => body.Id).ToList();
        if (bodies.Exists(body => organisation.VoteOf(body.Id, RuleIds.Ordinary).Rows.Majority is { IsGiven: false }))
            yield return "Where Apparat knows no other majority, more than half of the votes decide.";
        if (
            acts.Exists(act =>
                (act.Remaining is not null || act is { Vote: { Body.IsMembers: true, IsPetition: false }, Decision.NeedsMeeting: true })
                && act.Vote.Rows.Quorum is { HasFigure: false, IsConfirmed: false }
            )
        )
            yield return "Where Apparat knows no quorum, any number can decide.";
        if (routes.Exists(route => route.Group.AreNew) && organisation.Book.Find<WaitRow>(BodyIds.Members) is null)
            yield return "New members can vote at once.";
        if (acts is not [] && !organisation.Book.IsReadByModel)
            yield return "These steps need nothing that Apparat did not ask about, such as longer notice or a second meeting.";
        if (bodies.FindAll(body => !body.IsMembers) is [_, ..] small)
            yield return $"Everybody comes to meetings of {Writing.List(small.Select(body => organisation.The(body.Id)))}.";
        if (bodies.Exists(body => body.IsMembers))
            yield return "Each member has one vote, and nobody holds proxies.";
    }
}
