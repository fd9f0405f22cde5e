namespace Apparat.Rulebooks;

/// <summary>Says which routes a change of the rules opens, closes or alters.</summary>
internal static class RouteChanges
{
    public static IEnumerable<RouteChange> Between(ControlStudy before, ControlStudy after) =>
        from kind in Enum.GetValues<ControlGroup>()
        let old = RoutesOf(before, kind)
        let now = RoutesOf(after, kind)
        where !old.Select(GistOf).SequenceEqual(now.Select(GistOf))
        select new RouteChange(
            kind,
            $"{(old is [] ? "A route opens" : now is [] ? "A route closes" : "The route changes")} for {NameOf(kind, after)}.",
            Say(before, old),
            Say(after, now)
        );

    private static List<Route> RoutesOf(ControlStudy study, ControlGroup kind) => study.Routes.FindAll(route => route.Group.Kind == kind);

    // New numbers of clauses are no change.
    private static (int?, int, ActKind, string, bool) GistOf(Route route) =>
        (
            route.Group.Size,
            route.IsDated ? route.Day : RouteCalendar.Never,
            route.Acts[^1].Kind,
            route.Acts[^1].Vote.Body.Id,
            route.EndsAtElection
        );

    private static string NameOf(ControlGroup kind, ControlStudy study) => AnswerWriter.NameOf(kind, study.Organisation);

    private static string Say(ControlStudy study, List<Route> routes) =>
        routes is []
            ? "Apparat found no route."
            : string.Join(' ', routes.Select(route => new RouteWriter(study.Organisation, route).Briefly));
}
