namespace Apparat.Seats;

/// <summary>How the list was read: the day, the columns, and every row that does not count as it stands.</summary>
internal static class ListReadingNotes
{
    /// <summary>The columns, for the end of the answer.</summary>
    public static IEnumerable<string> Details(SeatAnswer answer) => new[] { answer.List.Account, Reappointed(answer) }.OfType<string>();

    /// <summary>The day, the deciding column, the rows left out and any doubt, for the place below the first picture.</summary>
    public static IEnumerable<string> Brief(SeatAnswer answer)
    {
        var rows = answer.Bodies.SelectMany(body => body.Listed.Appointments).ToList();
        var body = answer.Bodies is [{ Name: [_, ..] name }] ? $" {name}" : "";
        var by =
            answer.List.Columns.Find(column => column.Role == KnownColumnRoles.AppointedBy).Heading is { } heading
            && answer.List.Table.Sheets.All(sheet => sheet.Origin is null)
                ? $" from the column \"{heading}\""
                : "";
        var lastDay = answer.List.LastDay == answer.On ? ", the list's last day, which it gives as the end of all who sat then" : "";
        string?[] sentences =
        [
            $"Counted{body}{by} on {DateText.Said(answer.On)}{lastDay}.",
            .. answer.List.Notes,
            .. SeatAssumptions.OfTheCount(answer),
            AppointedAfterLeaving(answer),
            Eligibility(rows, answer),
            .. CircleWording.Assumptions(answer),
            NewAppointer(answer),
            NoPast(answer),
            OnlyPast(answer),
        ];
        return sentences.OfType<string>();
    }

    private static string? AppointedAfterLeaving(SeatAnswer answer) =>
        answer.Bodies is [{ Forecast: { Appointer: { HasLeft: true, Leaves: { } day }, By: var by } } body]
        && body.Listed.Appointments.Count(seat => seat.AppointedBy == by && seat.Start > day) is > 0 and var later
            ? $"The list has {Writing.Count(later, "appointee")} of {by} who started after {DateText.Said(day)}. If another appointer left then, name them."
            : null;

    private static string? Reappointed(SeatAnswer answer)
    {
        var members = answer.Bodies.SelectMany(body => body.Members).Where(member => member.FirstAppointedBy is not null);
        var named = members.Select(member => $"{member.Name} (first appointed by {member.FirstAppointedBy})").ToList();
        return named.Count > 0 ? $"The latest appointer counts for {OutlookWording.Some(named)}." : null;
    }

    private static string? Eligibility(List<HeldSeat> rows, SeatAnswer answer)
    {
        var heading = answer.List.Columns.Find(column => column.Role == SeatColumnRoles.Eligible).Heading;
        var barred = rows.FindAll(row => row.IsEligible == false && row.SitsOn(answer.On));
        if (answer.Options.AgeLimit is null)
            return barred.Count > 0 ? $"The count includes {barred.Count:N0} for whom {heading} says no. No age limit was given." : null;
        var tooOld = rows.Where(row => row is { IsEligible: true, Ending: SeatEnding.AgeLimit } && row.Gone!.First <= answer.On);
        var names = barred.Concat(tooOld).Select(row => row.Name).ToList();
        return names.Count > 0 ? $"{heading} disagrees with the age limit for {OutlookWording.Some(names)}. The age decides." : null;
    }

    private static string? NewAppointer(SeatAnswer answer)
    {
        var known = answer.List.Appointers;
        if (answer.Options.By is not { } name || known.Contains(name) || !known.Any())
            return null;
        return $"{name} has appointed nobody in the list.{(Nearest.To(name, known) is { } meant ? $" Did you mean {meant}?" : "")}";
    }

    private static string? OnlyPast(SeatAnswer answer) =>
        answer.Bodies is [{ Past: { Majorities.Count: > 0, DaysWithSeveral.Count: > 0 } } body]
        && body.Listed.Appointments.TrueForAll(seat => seat.Gone?.First <= answer.Options.Today)
            ? "Everybody in the list has left. If the body still has members, the counts since they came are incomplete."
            : null;

    // Where there is no outlook either, the reader would miss the day of the majority.
    private static string? NoPast(SeatAnswer answer) =>
        answer.Bodies.Any(body => body is { Past: null, Leaders.Count: > 0 })
            ? "To show the past under each leader, a list needs those who left, with their dates."
        : answer.Bodies is [{ Past: null, Forecast: null, Foremost: not null, IsIncomplete: false }]
            ? "To date a majority, Apparat needs the ends of terms, their length, an age limit, or all past members with their dates."
        : null;
}
