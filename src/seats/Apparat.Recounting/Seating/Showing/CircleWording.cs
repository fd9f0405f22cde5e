using Apparat.English;

namespace Apparat.Recounting.Seating;

/// <summary>A circle as one line for each link.</summary>
internal static class CircleWording
{
    public const int MostLinks = 12;

    public static IEnumerable<string> Lines(SeatAnswer answer)
    {
        if (answer.Circle is not { By: var by } circle)
            yield break;
        foreach (var link in circle.Links.Take(MostLinks))
            yield return $"{NameOf(link.From)} named {link.Named} of {link.To.Size}{In(link.To)}{Owed(link, by)}.";
        if (circle.Links.Count > MostLinks)
            yield return $"Not shown: {Writing.Count(circle.Links.Count - MostLinks, "further link")}.";
        foreach (var body in circle.Bodies.Where(body => body.HasIndirectSeats).Take(MostLinks))
        {
            var needed = answer.Share.Needed(body.Size);
            if (body != circle.Electors)
                yield return $"{by}'s people are {body.Now.People} of {body.Size}{In(body)}; it takes {needed}.";
            if (body.Now.People < needed && body.Ahead.Find(step => step.People >= needed) is { } gain)
                yield return $"{by}'s people can have {SeatVerdictWording.Goal(answer)}{In(body)} {OutlookWording.When(gain, answer)} ({OutlookWording.Cause(gain)}).";
        }
        if (circle.Electors is not { } electors)
            yield break;
        yield return $"{NameOf(electors.Name)} elects {by}.";
        yield return $"{by}'s people are {electors.Now.People} of the {electors.Size} who elect {by}; it takes {electors.Majority}.";
    }

    public static IEnumerable<string> Assumptions(SeatAnswer answer)
    {
        if (answer.Circle is not { } circle)
            yield break;
        if (
            circle.Links.Find(link => link.Theirs + link.Undated < link.Named && circle.Body(link.From) is { HasPast: false }) is { } unsure
        )
            yield return $"Without the past members{In(circle.Body(unsure.From)!)}, the indirect seats are a minimum.";
        if (answer.Bodies.Count > 1 && circle.Bodies.Exists(body => body.Ahead.Count > 0))
            yield return $"Days ahead assume that nobody leaves early, and that {circle.By}'s people vote together.";
    }

    public static string NameOf(string body) => body.Length > 0 ? body : "This body";

    private static string In(CircleBody body) => body.Name.Length > 0 ? $" in {body.Name}" : "";

    private static string Owed(CircleLink link, string by)
    {
        if (link.From == by)
            return "";
        if (link.Undated == link.Named)
            return $", but the list does not say when, so they do not count for {by}";
        var part = link.Theirs == link.Named ? "" : $", {(link.Theirs == 0 ? "none" : link.Theirs)} of them";
        var undated = link.Undated > 0 ? $" ({link.Undated} without a start)" : "";
        return $"{part} while {(link.SitsIn is null ? $"{by}'s people held it" : $"owing a seat to {by}")}{undated}";
    }
}
