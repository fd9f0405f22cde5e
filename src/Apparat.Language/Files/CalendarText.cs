using System.Text;

namespace Apparat.Language.Files;

/// <summary>An event of a whole day. With the same id, a file that is made again replaces it in the calendar.</summary>
internal sealed record CalendarEvent(string Id, DateOnly Day, string Title, string Note, string? Place = null);

/// <summary>Events in iCalendar (RFC 5545).</summary>
internal static class CalendarText
{
    private const int LongestLine = 75;

    public static string Write(string product, IEnumerable<CalendarEvent> events, DateOnly today)
    {
        string[] lines =
        [
            "BEGIN:VCALENDAR",
            "VERSION:2.0",
            $"PRODID:-//Apparat//{product}//EN",
            .. events.SelectMany(e => Lines(e, today)),
            "END:VCALENDAR",
        ];
        return string.Concat(lines.Select(Fold));
    }

    private static IEnumerable<string> Lines(CalendarEvent entry, DateOnly today)
    {
        yield return "BEGIN:VEVENT";
        yield return $"UID:{entry.Id}@apparat";
        yield return Invariant($"DTSTAMP:{today:yyyyMMdd}T000000Z");
        yield return Invariant($"DTSTART;VALUE=DATE:{entry.Day:yyyyMMdd}");
        yield return Invariant($"DTEND;VALUE=DATE:{entry.Day.AddDays(1):yyyyMMdd}");
        yield return $"SUMMARY:{Escape(entry.Title)}";
        yield return $"DESCRIPTION:{Escape(entry.Note)}";
        if (entry.Place is [_, ..] place)
            yield return $"LOCATION:{Escape(place)}";
        yield return "TRANSP:TRANSPARENT";
        yield return "END:VEVENT";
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
