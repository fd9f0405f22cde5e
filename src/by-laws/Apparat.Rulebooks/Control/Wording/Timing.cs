namespace Apparat.Rulebooks;

/// <summary>The days of a route in words. The day of the annual meeting is only assumed, so later days are counted from that meeting.</summary>
internal sealed class Timing(Organisation organisation, Route route)
{
    private static readonly string[] Places =
    [
        "next",
        "second",
        "third",
        "fourth",
        "fifth",
        "sixth",
        "seventh",
        "eighth",
        "ninth",
        "tenth",
    ];

    /// <summary>"at once", "in 49 days", "in two annual elections".</summary>
    public string OfRoute =>
        (Round: RouteCalendar.Annual.IndexOf(route.Day) + 1, Last: route.Acts[^1]) switch
        {
            _ when !route.IsDated => "as seats fall vacant",
            _ when !route.HasDay => "without a meeting",
            (> 1 and var meetings, var last) when IsAtAnnualMeeting(last) =>
                $"in {StepWriter.Number(meetings)} annual {(last.Elections == meetings ? "elections" : "meetings")}",
            _ when route.Day > 2 * RouteCalendar.Year => Invariant($"in about {(double)route.Day / RouteCalendar.Year:0.#} years"),
            _ => Of(route.Day),
        };

    /// <summary>Empty if the route has no days, or only the one that its sentence gives.</summary>
    public string OfStep(int day) =>
        route is { HasDay: true, Day: > 0 } && (route.Group.AreNew || route.Acts.Any(act => act.Day != route.Day))
            ? Writing.Capital(Of(day))
            : "";

    public bool IsAtAnnualMeeting(Act act) =>
        route.IsDated
        && organisation.HasAnnualMeeting
        && act is { Vote: { Kind: MeetingKind.Annual, Body.IsMembers: true }, Decision.NeedsMeeting: true };

    private string Of(int day)
    {
        if (route.Acts.LastOrDefault(act => act.Day <= day && IsYearly(act)) is not { } last)
            return day == 0 ? "at once" : $"in {Writing.Count(day, "day")}";
        var (year, isMeeting) = (RouteCalendar.Annual.IndexOf(last.Day), route.Acts.Any(act => IsYearly(act) && IsAtAnnualMeeting(act)));
        var occasion =
            isMeeting ? $"the {Places[year]} annual meeting"
            : year == 0 ? "the seats next come up"
            : $"seats come up in the {Places[year]} year";
        return day > last.Day ? $"{Writing.Count(day - last.Day, "day")} after {occasion}" : $"{(isMeeting ? "at" : "when")} {occasion}";
    }

    private bool IsYearly(Act act) => RouteCalendar.Annual.Contains(act.Day) && (act.Kind == ActKind.Elect || IsAtAnnualMeeting(act));
}
