using Apparat.English;

namespace Apparat.Rulebooks.Control;

/// <summary>Names what some routes rest on and the rules do not say.</summary>
internal sealed class Assumptions(Organisation organisation, List<Route> routes)
{
    private IEnumerable<Act> Taking =>
        routes.Where(route => route is { IsDated: true, Group.Kind: not ControlGroup.Directors }).SelectMany(route => route.Acts);

    public IEnumerable<string> All() =>
        OnSizes().Concat(OnDays()).Concat(OnVotes()).Append("The group acts as one, and everybody else votes against it.").Distinct();

    /// <summary>Those that the user can replace by a figure.</summary>
    public IEnumerable<string> OnSizes()
    {
        var facts = organisation.Facts;
        if (organisation.HasMembers && (facts.Members is null || facts.Turnout is null))
            yield return Invariant($"There are {facts.Roll:N0} members, and {facts.Voters:N0} of them vote.");
        foreach (var body in organisation.Bodies.Where(body => body.IsSizeAssumed && (body.HasSize || body.IsBoard)))
            yield return $"There are {Writing.Count(body.Size, "seat")} on {organisation.The(body.Id)}.";
        foreach (
            var limited in organisation.Board.Classes.Where(one =>
                one.Group.Amount == SeatCountQualifier.AtMost && one.Seats < one.Body.Size
            )
        )
            yield return $"{Writing.Capital(organisation.The(limited.Chooser))} {organisation.VerbOf(limited.Chooser, "fill")} {Writing.Count(limited.Seats, "seat")}, of at most {limited.Group.Seats}.";
        if (organisation.Board.Unexplained is > 0 and var seats)
            yield return $"Nobody can win {Writing.Count(seats, "seat")} on {organisation.The(BodyIds.Board)}: Apparat does not know who fills {(seats == 1 ? "it" : "them")}.";
    }

    private IEnumerable<string> OnDays()
    {
        var elected = Taking
            .Where(act => act.Kind == ActKind.Elect)
            .Select(act => act.Classes[0])
            .Where(seats => organisation.ScheduleOf(seats).IsAssumed)
            .ToList();
        if (elected is not [] || Taking.Any(act => act is { Kind: > ActKind.Elect, Vote.Kind: MeetingKind.Annual }))
            yield return $"The next {(organisation.HasMembers ? "annual meeting" : "round of appointments")} is half a year away, on day {Days.FirstAnnual}.";
        foreach (var seats in elected)
        {
            if (organisation.ScheduleOf(seats) is { EndsTogether: true } or { HasTerm: false })
                yield return $"All present terms {(seats.Body.Size == 1 ? "of" : "on")} {organisation.The(seats.Body.Id)} end on that day.";
        }
        if (Taking.Any(act => act.Call is { } call && call.Find<WithinRow>() is not { Length.Count: > 0 }))
            yield return "A meeting that members force is held as soon as its notice allows.";
        if (
            routes
                .SelectMany(route => route.Acts)
                .Any(act =>
                    act is { Kind: > ActKind.Elect, Vote: { Body.Size: > 1, Kind: not MeetingKind.Annual, Rows.Notice.HasFigure: false } }
                )
        )
            yield return "Where Apparat knows no period of notice, none is needed.";
    }

    private IEnumerable<string> OnVotes()
    {
        var acts = routes.SelectMany(route => route.Acts).ToList();
        if (acts.Exists(act => act.Kind == ActKind.Refill && act.Decision.Power.Id != RuleIds.Vacancy))
            yield return "Those who fill a seat also fill it after a removal.";
        var bodies = acts.Select(act => act.Vote.Body).Where(body => body.Size > 1).DistinctBy(body => body.Id).ToList();
        if (bodies.Exists(body => organisation.VoteOf(body.Id, RuleIds.Ordinary).Rows.Majority is { IsGiven: false }))
            yield return "Where Apparat knows no other majority, more than half of the votes decide.";
        if (
            acts.Exists(act =>
                (act.Remaining is not null || act.Vote is { Body.IsMembers: true, IsPetition: false })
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
