using Apparat.English;
using Apparat.Takeovers;

namespace Apparat.Recounting.Seating;

/// <summary>A circle as one line for each link, and as a map.</summary>
internal static class CircleWording
{
    private const int MostLinks = 12;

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

    /// <summary>A person other than the appointer is drawn as part of the body in which they sit.</summary>
    public static SeatMap Map(SeatCircle circle)
    {
        // No body's name has a line break.
        const string Appointer = "\n";
        var arrows = circle
            .Links.Take(MostLinks)
            .Select(link => new SeatMapArrow(
                link.From == circle.By ? Appointer : link.SitsIn ?? link.From,
                link.To.Name,
                $"{(link.SitsIn is null ? "" : $"{link.From} ")}named {link.Named} of {link.To.Size}"
            ))
            .ToList();
        var entered = arrows.Where(arrow => arrow.From != arrow.To).Select(arrow => arrow.To).ToHashSet();
        var bodies = circle.Bodies.FindAll(body =>
            body == circle.Electors || arrows.Exists(arrow => arrow.From == body.Name || arrow.To == body.Name)
        );
        arrows.AddRange(
            bodies
                .Where(body => body.Now.Held > 0 && !entered.Contains(body.Name))
                .Select(body => new SeatMapArrow(Appointer, body.Name, $"holds {body.Now.Held} of {body.Size}"))
        );
        if (circle.Electors is { } electors)
            arrows.Add(new(electors.Name, Appointer, "elects"));
        var boxes = bodies.Select(body => new SeatMapBody(body.Name, NameOf(body.Name))
        {
            Figure = $"{body.Now.People} of {body.Size}",
            Note = $"are {circle.By}'s people; it takes {body.Majority}",
            IsHeld = body.Now.People >= body.Majority,
        });
        return new SeatMap([new(Appointer, circle.By), .. boxes], [.. arrows]).WithCirclesMarked();
    }

    private static string NameOf(string body) => body.Length > 0 ? body : "This body";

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
