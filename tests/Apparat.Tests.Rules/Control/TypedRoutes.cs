namespace Apparat.Tests;

/// <summary>The routes that typed rows allow. Of 100 members 20 vote, and they meet on days 182, 547, 912 and so on.</summary>
internal static class TypedRoutes
{
    public static List<Route> Routes(ControlGroup kind, string rows) => [.. new RouteSearch(ControlRows.Organise(rows)).By(kind)];

    /// <summary>The people in each body and the day: "2 guild + 1 mayor on 182".</summary>
    public static string Figures(IEnumerable<Route> routes) =>
        string.Join(
            ", ",
            from route in routes
            let people = route.Group.People.OrderBy(one => one.Key.Id, StringComparer.Ordinal).Select(one => $"{one.Value} {one.Key.Id}")
            let day = route.IsDated ? $"on {route.Day}" : "in time"
            select $"{string.Join(" + ", people)} {day}{(route.IsFurther ? " (further)" : "")}"
        );

    /// <summary>The acts of the quickest route, each with its seats and its day: "members elect 6 on 547".</summary>
    public static string Steps(ControlGroup kind, string rows) =>
        string.Join(
            ", ",
            from act in Routes(kind, rows).LastOrDefault()?.Acts ?? []
            select $"{act.Vote.Body.Id} {act.Kind}{(act.Seats == 0 ? "" : $" {act.Seats}")} on {act.Day}".ToLowerInvariant()
        );
}
