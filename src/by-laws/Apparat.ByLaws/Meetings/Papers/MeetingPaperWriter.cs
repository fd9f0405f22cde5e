using System.Text;

namespace Apparat.ByLaws;

/// <summary>What can be saved of a meeting.</summary>
internal enum MeetingPaper
{
    Calendar,
    Notice,
    Sheet,
    Minutes,
}

/// <summary>Writes the papers of a meeting.</summary>
internal sealed class MeetingPaperWriter(PreparedMeeting rules, MeetingRecord meeting, MeetingForm form)
{
    public static bool NeedsDay(MeetingPaper paper) => paper is MeetingPaper.Calendar or MeetingPaper.Notice;

    /// <summary>What a paper for the members leaves blank; null if nothing.</summary>
    public string? Gaps(MeetingPaper paper) =>
        paper switch
        {
            MeetingPaper.Minutes => MinutesWriter.Gaps(meeting),
            MeetingPaper.Notice => MeetingNoticeWriter.Gaps(AgendaDeadlines.Only(rules, meeting).WorkOut(form), form, meeting),
            _ => null,
        };

    /// <summary>A notice and minutes take their format from the name of the file.</summary>
    /// <exception cref="ByLawException">The paper needs the day, and the form has none.</exception>
    public byte[] Write(MeetingPaper paper, string file, DateTime utcNow) =>
        paper switch
        {
            MeetingPaper.Minutes => MinutesWriter.Write(meeting).For(file),
            MeetingPaper.Sheet => Encoding.UTF8.GetBytes(
                ChairSheet.Write(rules.WorkOut(form), form, [.. meeting.Items.Select(item => item.Heading)])
            ),
            _ when form.Day is null => throw new ByLawException($"The {paper.ToString().ToLowerInvariant()} needs the day of the meeting."),
            MeetingPaper.Calendar => Encoding.UTF8.GetBytes(
                CalendarFile.Write(AgendaDeadlines.Only(rules, meeting).WorkOut(form), form, utcNow)
            ),
            _ => MeetingNoticeWriter.Write(AgendaDeadlines.Only(rules, meeting), form, meeting).For(file),
        };
}
