using Apparat.Reviewing.Meetings;

namespace Apparat;

/// <summary>What can be saved of a meeting.</summary>
internal enum MeetingPaper
{
    Calendar,
    Notice,
    Sheet,
}

/// <summary>Writes the papers of a meeting.</summary>
internal static class MeetingPaperWriter
{
    /// <exception cref="ByLawException">The paper needs the day, and the form has none.</exception>
    public static string Write(MeetingPaper paper, MeetingView meeting, MeetingForm form, DateTime utcNow) =>
        paper switch
        {
            MeetingPaper.Sheet => ChairSheet.Write(meeting, form),
            _ when form.Day is null => throw new ByLawException($"The {paper.ToString().ToLowerInvariant()} needs the day of the meeting."),
            MeetingPaper.Calendar => CalendarFile.Write(meeting, form, utcNow),
            _ => MeetingNoticeWriter.Write(meeting, form),
        };
}
