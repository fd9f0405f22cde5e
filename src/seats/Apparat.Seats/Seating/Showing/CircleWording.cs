namespace Apparat.Seats;

/// <summary>A circle as one line for each link.</summary>
internal static class CircleWording
{
    public const int MostLinks = 12;

    /// <summary>How many of those who elect the appointer are their own people; none if the circle does not close.</summary>
    public static IEnumerable<string> Headline(SeatAnswer answer) =>
        answer.Circle is { Electors: { } electors, By: var by } circle
            ?
            [
                $"{by}'s people are {People(circle, electors)} of the {electors.Size} who elect {by}; it takes {electors.Majority}.",
                .. WouldSettle(circle, electors),
            ]
            : [];

    public static IEnumerable<string> Lines(SeatAnswer answer)
    {
        if (answer.Circle is not { By: var by } circle)
            yield break;
        foreach (var link in circle.Links.Take(MostLinks))
            yield return $"{NameOf(link.From)} named {link.Named} of {link.To.Size}{In(link.To)}{Owed(link, by)}.";
        if (circle.Links.Count > MostLinks)
            yield return $"Not shown: {Writing.Count(circle.Links.Count - MostLinks, "further link")}.";
        if (circle.Electors is { } electors)
            yield return $"{NameOf(electors.Name)} elects {by}.";
        var reached = circle.Bodies.Where(body => body.HasIndirectSeats || circle.Unknown(body) > 0).Take(MostLinks);
        foreach (var line in reached.SelectMany(body => Standing(answer, circle, body)))
            yield return line;
    }

    public static IEnumerable<string> Assumptions(SeatAnswer answer) =>
        answer is { Bodies.Count: > 1, Circle: { } circle } && circle.Bodies.Exists(body => body.Ahead.Count > 0)
            ? [$"Days ahead assume that nobody leaves early, and that {circle.By}'s people vote together."]
            : [];

    public static string NameOf(string body) => body.Length > 0 ? body : "This body";

    private static IEnumerable<string> Standing(SeatAnswer answer, SeatCircle circle, CircleBody body)
    {
        var (needed, unknown) = (answer.Share.Needed(body.Size), circle.Unknown(body));
        if (body != circle.Electors)
        {
            yield return $"{circle.By}'s people are {People(circle, body)} of {body.Size}{In(body)}; it takes {needed}.";
            foreach (var line in WouldSettle(circle, body))
                yield return line;
        }
        if (body.Now.People >= needed || body.Ahead.Find(step => step.People >= needed) is not { } gain)
            yield break;
        var (goal, when) = ($"{SeatVerdictWording.Goal(answer)}{In(body)}", OutlookWording.When(gain, answer));
        var conditions = new ForecastConditions(body.Name, body.IsSizeAssumed ? body.Size : null, circle.Appointer).Opening(
            gain.On,
            answer.On
        );
        var already = body.Now.People + unknown >= needed ? " They may have it already." : "";
        yield return $"{conditions}{circle.By}'s people can have {goal} {when}{(unknown > 0 ? " at the latest" : "")} ({OutlookWording.Cause(gain)}).{already}";
    }

    private static IEnumerable<string> WouldSettle(SeatCircle circle, CircleBody body) =>
        circle.Links.FindAll(link => link.To.Name == body.Name && link.Unknown > 0) is [_, ..] open
            ?
            [
                $"To settle that, list the past members of {OutlookWording.Some(open.ConvertAll(link => link.From is "" ? "this body" : link.From))}, and when each member came.",
            ]
            : [];

    private static string People(SeatCircle circle, CircleBody body) => Range(body.Now.People, circle.Unknown(body));

    private static string Range(int known, int unknown) => unknown > 0 ? $"between {known} and {known + unknown}" : $"{known}";

    private static string In(CircleBody body) => body.Name.Length > 0 ? $" in {body.Name}" : "";

    private static string Owed(CircleLink link, string by)
    {
        if (link.From == by)
            return "";
        var part =
            link.Theirs == link.Named ? "" : $", {(link.Theirs + link.Unknown == 0 ? "none" : Range(link.Theirs, link.Unknown))} of them";
        return $"{part} while {(link.SitsIn is null ? $"{by}'s people held it" : $"owing a seat to {by}")}";
    }
}
