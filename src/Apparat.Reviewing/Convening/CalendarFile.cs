using Apparat.English;
using Apparat.Importing;
using Apparat.Language.Files;

namespace Apparat.Reviewing.Convening;

/// <summary>A meeting and its deadlines as events of a whole day, in iCalendar (RFC 5545).</summary>
internal static class CalendarFile
{
    public static string Write(MeetingView meeting, MeetingForm form, DateOnly today)
    {
        var day = form.Day!.Value;
        var events = new List<CalendarEvent>();
        foreach (var (rule, text, last, _, _) in meeting.Deadlines.Where(deadline => deadline.SafeDay is not null))
        {
            string[] notes =
            [
                text,
                $"{meeting.Name} on {DateText.Said(day)}: {rule.Words}{(rule.IsConfirmed ? "" : " (not confirmed)")}.",
                .. rule.Clauses.Select(clause => $"{Writing.Capital(clause.Citation)}: “{clause.Quote}”"),
                rule.Caution,
                .. meeting.OnDays,
            ];
            events.Add(new(Id(rule.Id), last!.Value, $"Last day: {rule.Title}", string.Join('\n', notes.Where(note => note.Length > 0))));
        }
        events.Add(new(Id(""), day, $"{meeting.Name}{(form.Time is [_, ..] time ? $", {time}" : "")}", meeting.Title, form.Place));
        return CalendarText.Write("Meeting", events, today);

        string Id(string rule) => ImportedDocument.Digest($"{meeting.Title} {meeting.Name} {day.DayNumber} {rule}");
    }
}
