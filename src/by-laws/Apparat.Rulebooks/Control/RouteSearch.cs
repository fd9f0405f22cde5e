namespace Apparat.Rulebooks.Control;

/// <summary>For each kind of group, the route with the fewest people and, if that is another, the quickest one.</summary>
/// <remarks>More people are never slower, so the sizes of a group within one body are bisected.</remarks>
internal sealed class RouteSearch(Organisation organisation)
{
    private const int AnyDay = Days.Never - 1;

    /// <summary>The routes to warn of, in order. This spares the search among several office-holders.</summary>
    public IEnumerable<Route> Warnings() =>
        By(ControlGroup.Directors)
            .Concat(ByOnePerson(organisation))
            .Concat(OnePersonInTime())
            .Concat(By(ControlGroup.Newcomers))
            .Where(IsWarning);

    public IEnumerable<Route> By(ControlGroup kind) =>
        kind switch
        {
            ControlGroup.Directors => Bisect(organisation.Board.Size, people => SittingDirectors.FindRoute(organisation, people)),
            ControlGroup.Office => ByOffice(),
            ControlGroup.Members when organisation.HasMembers => AmongMembers(kind, organisation.Members.Size),
            ControlGroup.Newcomers when organisation is { HasMembers: true, OpenDoor: not null } => AmongMembers(
                kind,
                Vote.MostNewcomers * organisation.Members.Size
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

    private IEnumerable<Route> AmongMembers(ControlGroup kind, int most) =>
        Bisect(most, people => RouteOf(new(kind, organisation.Members, people)));

    private bool IsWarning(Route route) => route.IsWarning(organisation.Facts);

    private Route? RouteOf(Group group) => new Takeover(organisation, group).FindRoute();

    private IEnumerable<Route> ByOffice()
    {
        var search = new OfficeSearch(organisation);
        var earliest = new Takeover(organisation, search.Everybody).FirstDay();
        var cheapest = earliest == Days.Never ? null : RouteOf(search.Cheapest(AnyDay)!);
        while (cheapest?.Day > earliest && search.Cheapest(cheapest.Day - 1, OfficeSearch.PriceOf(cheapest.Group) + 1) is { } sooner)
            cheapest = RouteOf(sooner);
        if (cheapest?.Group.Size != 1 && OnePersonInTime().FirstOrDefault() is { } undated)
            yield return undated;
        if (cheapest is null)
            yield break;
        // Groups of unknown size all rank the same, so only the quickest of them is told.
        if (cheapest.Group.Size is not null || cheapest.Day == earliest)
            yield return cheapest;
        if (cheapest.Day > earliest)
            yield return RouteOf(search.Cheapest(earliest)!)!;
    }

    // Seats without a term have no day on which they come up. But they do fall vacant, so one person who fills most of them is worth a warning.
    private IEnumerable<Route> OnePersonInTime() =>
        ByOnePerson(new(organisation.Book, organisation.Facts, organisation.Cancel) { EndsEveryTerm = true })
            .Select(route => route with { IsDated = false, IsFurther = true });

    private static IEnumerable<Route> ByOnePerson(Organisation rules) =>
        from body in rules.Bodies
        where body is { HasSize: true, IsBoard: false, IsMembers: false }
        let route = new Takeover(rules, new(ControlGroup.Office, body, 1)).FindRoute()
        where route is not null
        orderby route.Day
        select route;
}
