using Apparat.Agendas;
using Apparat.Reviewing.Meetings;

namespace Apparat.Cli.Meetings;

/// <summary>What the options say of a meeting.</summary>
/// <param name="Form">All of it, for a count by itself.</param>
/// <param name="Details">The fields of the meeting that were given.</param>
/// <param name="Vote">The same for one item.</param>
internal sealed record TypedMeeting(MeetingForm Form, Dictionary<string, string> Details, AgendaItem Vote)
{
    /// <summary>Whether a kept meeting can be the one that is meant.</summary>
    public bool Fits(MeetingRecord meeting) =>
        MeetingFields.Meeting.Set(meeting, Details) is var meant
        && (meant.Kind, meant.Body) == (meeting.Kind, meeting.Body)
        && (meeting.Day is null || meant.Day == meeting.Day);

    /// <summary>The vote goes to the item with its title, or else to a new one.</summary>
    public MeetingEdit[] EditsOfVote(MeetingRecord meeting)
    {
        var number = meeting.Items.FindLastIndex(item => item.Title.Equals(Form.Motion, StringComparison.OrdinalIgnoreCase)) + 1;
        return Vote.HasResult || Form.Motion is not null
            ? [new(number > 0 ? MeetingAction.Set : MeetingAction.Add, number, MeetingFields.Item.Of(Vote))]
            : [];
    }
}
