namespace Apparat.Rulebooks;

/// <summary>For each kind of group, the route with the fewest people and, if that is another, the quickest one.</summary>
/// <remarks>More people are never slower, so the sizes of a group within one body are bisected.</remarks>
internal sealed class RouteSearch(Organisation organisation)
{
    private const int AnyDay = RouteCalendar.Never - 1;

    // Seats without a term have no day on which they come up. But they do fall vacant.
    private RouteSearch InTime => field ??= new(new(organisation.Book, organisation.Facts, organisation.Cancel) { EndsEveryTerm = true });

    /// <summary>The routes to warn of, in order. This spares the search among several office-holders.</summary>
    public IEnumerable<Route> Warnings() =>
        new Func<IEnumerable<Route>>[] { ByDirectors, ByOnePerson, WithAppointees, () => By(ControlGroup.Newcomers) }
            .SelectMany(search => search())
            .Where(IsWarning);

    public IEnumerable<Route> By(ControlGroup kind) =>
        kind switch
        {
            ControlGroup.Directors => ByDirectors(),
            ControlGroup.Office => ByOffice(),
            ControlGroup.Members when organisation.HasMembers => AmongMembers(kind, organisation.Members.Size),
            ControlGroup.Newcomers when organisation is { HasMembers: true, OpenDoor: not null } => AmongMembers(
                kind,
                RouteVote.MostNewcomers * organisation.Members.Size
            ),
            _ => [],
        };

    private IEnumerable<Route> Bisect(int most, Func<int, Route?> routeOf)
    {
        if (routeOf(most) is not { Day: var earliest })
            yield break;
        var cheapest = Cheapest(AnyDay);
        yield return cheapest;
        if (cheapest.Day == earliest)
            yield break;
        var quickest = Cheapest(earliest);
        // The fewest newcomers may be too slow for a warning and the quickest too many, with a danger in between.
        if (
            quickest is { Group.AreNew: true, Day: <= Route.SuddenDays }
            && !IsWarning(cheapest)
            && !IsWarning(quickest)
            && Cheapest(Route.SuddenDays) is var sudden
            && IsWarning(sudden)
        )
            yield return sudden with
            {
                IsFurther = true,
            };
        yield return quickest;

        Route Cheapest(int by) => routeOf(Bisection.Fewest(most, people => routeOf(people)?.Day <= by)!.Value)!;
    }

    private List<Route> ByDirectors()
    {
        var routes = Bisect(organisation.Board.Size, people => Incumbents.OfDirectors(organisation, people).FirstOrDefault()).ToList();
        if (routes is [] || routes.Exists(IsWarning))
            return routes;
        var lasting = Bisect(organisation.Board.Size, people => Incumbents.OfDirectors(organisation, people).FirstOrDefault(IsWarning));
        return [.. routes, .. lasting.Take(1).Select(route => route with { IsFurther = true })];
    }

    private List<Route> AmongMembers(ControlGroup kind, int most)
    {
        var dated = Dated(kind, most).ToList();
        var mayWait = dated is [] ? HasNoTerm(_ => true) : HasNoTerm(seats => seats is { IsByMembers: true, Body.IsBoard: true });
        var fewer = dated.FirstOrDefault()?.Group.Size - 1 ?? most;
        return mayWait ? [.. InTime.Dated(kind, fewer).Take(1).Select(Undated), .. dated] : dated;
    }

    private IEnumerable<Route> Dated(ControlGroup kind, int most) =>
        Bisect(most, people => RouteOf(new(kind, organisation.Members, people)));

    private bool HasNoTerm(Func<ChosenSeats, bool> matter) =>
        organisation.Bodies.SelectMany(body => body.Classes).Where(matter).Any(seats => organisation.ScheduleOf(seats).Rounds.IsEmpty);

    private static Route Undated(Route route) => route with { IsDated = false };

    private bool IsWarning(Route route) => route.IsWarning(organisation.Facts);

    private Route? RouteOf(ActingGroup group) => new Takeover(organisation, group).FindRoute();

    private List<Route> ByOffice()
    {
        var dated = AmongOffices().ToList();
        List<Route> routes = dated is [{ Group.Size: 1 }, ..] ? dated : [.. WithAppointees(), .. dated];
        return routes is [] && HasNoTerm(seats => !seats.IsByMembers) ? [.. InTime.AmongOffices().Take(1).Select(Undated)] : routes;
    }

    private IEnumerable<Route> AmongOffices()
    {
        var search = new OfficeSearch(organisation);
        var earliest = new Takeover(organisation, search.Everybody).FirstDay();
        var cheapest = earliest == RouteCalendar.Never ? null : RouteOf(search.Cheapest(AnyDay)!);
        while (cheapest?.Day > earliest && search.Cheapest(cheapest.Day - 1, OfficeSearch.PriceOf(cheapest.Group) + 1) is { } sooner)
            cheapest = RouteOf(sooner);
        if (cheapest is null)
            yield break;
        // Groups of unknown size all rank the same, so only the quickest of them is told.
        if (cheapest.Group.Size is not null || cheapest.Day == earliest)
            yield return cheapest;
        if (cheapest.Day > earliest)
            yield return RouteOf(search.Cheapest(earliest)!)!;
    }

    // One person is worth a warning even without a day on which they would have won from nothing.
    private IEnumerable<Route> WithAppointees()
    {
        var keeping = organisation
            .Bodies.Where(body => body.IsOnePerson)
            .Select(office => Incumbents.OfOfficeHolder(organisation, office))
            .OfType<Route>()
            .ToLookup(route => route.Group.People.Keys.Single() == organisation.Entrenched);
        return keeping[true]
            .Concat(InTime.ByOnePerson().Select(Undated))
            .Concat(keeping[false])
            .Take(1)
            .Select(route => route with { IsFurther = true });
    }

    private IEnumerable<Route> ByOnePerson() =>
        from body in organisation.Bodies
        where body is { HasSize: true, IsBoard: false, IsMembers: false }
        let route = RouteOf(new(ControlGroup.Office, body, 1))
        where route is not null
        orderby route.Day
        select route;
}
