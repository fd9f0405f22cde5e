using System.Text;

namespace Apparat.Files;

/// <summary>An event. With the same id, a file that is made again replaces it in the calendar.</summary>
internal sealed record CalendarEvent(string Id, DateOnly Day, string Title, string Note, string? Place = null)
{
    /// <summary>When it begins, by the local clock; null for the whole day.</summary>
    public TimeOnly? Time { get; init; }

    /// <summary>Whether the calendar should remind of it on the morning before.</summary>
    public bool HasReminder { get; init; }
}

/// <summary>Events in iCalendar (RFC 5545).</summary>
internal static class CalendarFileWriter
{
    private const int LongestLine = 75;

    // A later file must have a higher sequence number. The seconds since this day fit 32 bits until 2088.
    private static readonly DateTime FirstSecond = new(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    public static string Write(string product, string name, IEnumerable<CalendarEvent> events, DateTime utcNow)
    {
        string[] lines =
        [
            "BEGIN:VCALENDAR",
            "VERSION:2.0",
            $"PRODID:-//Apparat//{product}//EN",
            $"X-WR-CALNAME:{Escape(name)}",
            .. events.SelectMany(e => Lines(e, utcNow)),
            "END:VCALENDAR",
        ];
        return string.Concat(lines.Select(Fold));
    }

    private static IEnumerable<string> Lines(CalendarEvent entry, DateTime utcNow)
    {
        yield return "BEGIN:VEVENT";
        yield return $"UID:{entry.Id}@apparat";
        yield return Invariant($"DTSTAMP:{utcNow:yyyyMMdd'T'HHmmss}Z");
        yield return Invariant($"SEQUENCE:{(int)Math.Clamp((utcNow - FirstSecond).TotalSeconds, 0, int.MaxValue)}");
        if (entry.Time is { } time)
        {
            yield return Invariant($"DTSTART:{entry.Day:yyyyMMdd}T{time:HHmmss}");
            yield return "DURATION:PT2H";
        }
        else
        {
            yield return Invariant($"DTSTART;VALUE=DATE:{entry.Day:yyyyMMdd}");
            yield return Invariant($"DTEND;VALUE=DATE:{entry.Day.AddDays(1):yyyyMMdd}");
            yield return "TRANSP:TRANSPARENT";
        }
        yield return $"SUMMARY:{Escape(entry.Title)}";
        yield return $"DESCRIPTION:{Escape(entry.Note)}";
        if (entry.Place is [_, ..] place)
            yield return $"LOCATION:{Escape(place)}";
        if (entry.HasReminder)
        {
            yield return "BEGIN:VALARM";
            yield return "ACTION:DISPLAY";
            yield return $"DESCRIPTION:{Escape(entry.Title)}";
            yield return "TRIGGER:-PT15H";
            yield return "END:VALARM";
        }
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
