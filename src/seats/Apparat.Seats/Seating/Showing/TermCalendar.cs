namespace Apparat.Seats;

/// <summary>The ends of terms and the day of the majority as events. A month or year gives a reminder when it begins.</summary>
internal static class TermCalendar
{
    public static string? Write(SeatAnswer answer, DateTime utcNow)
    {
        var events = answer.Bodies.SelectMany(body => Events(answer, body)).ToList();
        return events.Count > 0 ? CalendarFileWriter.Write("Seats", "Terms of office", events, utcNow) : null;
    }

    private static IEnumerable<CalendarEvent> Events(SeatAnswer answer, BodySeats body)
    {
        var place = body.Name.Length > 0 ? body.Name : answer.List.File;
        foreach (
            var namesakes in body.Members.Where(member => member is { TermEnds: not null, HoldsOver: false }).GroupBy(member => member.Name)
        )
        {
            foreach (var (at, (name, by, _, ends, _)) in namesakes.Index())
                yield return Event($"term {at} {name}", ends!, $"Term ends: {name}", by.Length > 0 ? $"Appointed by: {by}." : "");
        }
        // Many organisations have a "board.csv", and only the people in it tell them apart.
        var people = string.Join('\n', body.Members.Select(member => member.Name).Order(StringComparer.Ordinal));
        if (body.Drawn is { Appointer.HasLeft: false, Course: { TippedBy: not null, Majority: { } step } } outlook)
            yield return Event(
                $"majority\n{people}",
                step.On,
                $"{outlook.By} can have {SeatVerdictWording.Goal(answer)}",
                SeatAssumptions.OfTheForecast(outlook)
            );

        CalendarEvent Event(string id, ListedDate date, string title, string note) =>
            new(
                $"{Fingerprint.Of($"{place}\n{id}")}",
                date.First > answer.On ? date.First : answer.On,
                date.IsDay ? title : $"{title} (during {date})",
                $"{place}. {note}".TrimEnd()
            );
    }
}
