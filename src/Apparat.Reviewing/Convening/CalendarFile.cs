using System.Text;
using Apparat.English;
using Apparat.Importing;

namespace Apparat.Reviewing.Convening;

/// <summary>A meeting and its deadlines as events of a whole day, in iCalendar (RFC 5545).</summary>
internal static class CalendarFile
{
    private const int LongestLine = 75;

    public static string Write(MeetingView meeting, MeetingForm form, DateOnly today)
    {
        var day = form.Day!.Value;
        List<string> lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Apparat//Meeting//EN"];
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
            Add(
                rule.Id,
                last!.Value,
                $"Last day: {rule.Title}",
                $"DESCRIPTION:{Escape(string.Join('\n', notes.Where(note => note.Length > 0)))}"
            );
        }
        Add(
            "",
            day,
            $"{meeting.Name}{(form.Time is [_, ..] time ? $", {time}" : "")}",
            $"DESCRIPTION:{Escape(meeting.Title)}",
            form.Place is [_, ..] place ? $"LOCATION:{Escape(place)}" : null
        );
        return string.Concat(lines.Append("END:VCALENDAR").Select(Fold));

        // With the same UID, a file that is made again replaces its events in the calendar.
        void Add(string id, DateOnly on, string summary, params string?[] more) =>
            lines.AddRange([
                "BEGIN:VEVENT",
                $"UID:{ImportedDocument.Digest($"{meeting.Title} {meeting.Name} {day.DayNumber} {id}")}@apparat",
                Invariant($"DTSTAMP:{today:yyyyMMdd}T000000Z"),
                Invariant($"DTSTART;VALUE=DATE:{on:yyyyMMdd}"),
                Invariant($"DTEND;VALUE=DATE:{on.AddDays(1):yyyyMMdd}"),
                $"SUMMARY:{Escape(summary)}",
                .. more.OfType<string>(),
                "TRANSP:TRANSPARENT",
                "END:VEVENT",
            ]);
    }

    private static string Escape(string text) =>
        string.Concat(
            text.ReplaceLineEndings("\n")
                .Select(c =>
                    c switch
                    {
                        '\\' or ';' or ',' => $"\\{c}",
                        '\n' => "\\n",
                        _ => char.IsControl(c) ? " " : $"{c}",
                    }
                )
        );

    // The limit is in bytes, and no letter may be cut in two.
    private static string Fold(string line)
    {
        var (folded, length) = (new StringBuilder(), 0);
        foreach (var letter in line.EnumerateRunes())
        {
            if ((length += letter.Utf8SequenceLength) > LongestLine)
            {
                folded.Append("\r\n ");
                length = 1 + letter.Utf8SequenceLength;
            }
            folded.Append(letter.ToString());
        }
        return folded.Append("\r\n").ToString();
    }
}
