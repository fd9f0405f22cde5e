using Apparat.Convening;
using Apparat.Reviewing.Convening;

namespace Apparat;

/// <summary>What can be saved of a meeting.</summary>
internal enum MeetingPaper
{
    Calendar,
    Notice,
    Sheet,
}

/// <summary>A meeting, from the notice to the minutes.</summary>
internal static class Meeting
{
    /// <exception cref="MeetingException">The form cannot be right.</exception>
    public static MeetingView WorkOut(DecisionList rules, MeetingForm form)
    {
        var meeting = new Secretary(rules, form).WorkOut();
        return meeting with { Door = WithTheList(meeting.Door), Count = WithTheList(meeting.Count) };

        CountView? WithTheList(CountView? count) => count is null ? null : count with { Notes = [.. count.Notes, .. form.OnTheList ?? []] };
    }

    /// <exception cref="MeetingException">The paper needs the day, and the form has none.</exception>
    public static string Write(MeetingPaper paper, MeetingView meeting, MeetingForm form, DateOnly today) =>
        paper switch
        {
            MeetingPaper.Sheet => ChairSheet.Write(meeting, form),
            _ when form.Day is null => throw new MeetingException(
                $"The {paper.ToString().ToLowerInvariant()} needs the day of the meeting."
            ),
            MeetingPaper.Calendar => CalendarFile.Write(meeting, form, today),
            _ => DraftNotice.Write(meeting, form),
        };
}
