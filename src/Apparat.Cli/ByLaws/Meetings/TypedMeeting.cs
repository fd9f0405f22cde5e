namespace Apparat.Cli;

/// <summary>What the options say of a meeting.</summary>
/// <param name="Form">All of it, for a count by itself.</param>
/// <param name="Details">The fields of the meeting that were given.</param>
/// <param name="Item">The same for one item.</param>
internal sealed record TypedMeeting(MeetingForm Form, Dictionary<string, string> Details, AgendaItem Item)
{
    /// <summary>The numbers among those that say who is there.</summary>
    public Dictionary<string, string> Room => Details.IntersectBy(MeetingFields.Attendance.Keys, one => one.Key).ToDictionary();

    public MeetingEdit EditOfDetails => new(Form.OnTheList is [_, ..] ? MeetingAction.TakeList : MeetingAction.Set, Fields: Details);

    /// <summary>Whether a kept meeting can be the one that is meant.</summary>
    public bool Fits(MeetingRecord meeting) =>
        MeetingFields.Meeting.Set(meeting, Details) is var meant
        && (meant.Kind, meant.Body) == (meeting.Kind, meeting.Body)
        && (meeting.Day is null || meant.Day == meeting.Day);

    /// <summary>The files of those that can. Of several, those that are not finished.</summary>
    public string[] FilesAmong(IEnumerable<(string Path, MeetingRecord Meeting)> meetings)
    {
        var found = meetings.Where(one => Fits(one.Meeting)).ToLookup(one => one.Meeting.IsFinished, one => one.Path);
        return [.. found[!found.Contains(false)]];
    }

    /// <summary>The vote goes to the item with its title, or else to a new one.</summary>
    public MeetingEdit[] EditsOfVote(MeetingRecord meeting)
    {
        var number = meeting.Items.FindLastIndex(item => item.Title.Equals(Form.Motion, StringComparison.OrdinalIgnoreCase)) + 1;
        return Item.Vote.HasResult || Form.Motion is not null
            ? [new(number > 0 ? MeetingAction.Set : MeetingAction.Add, number, MeetingFields.Item.Of(Item))]
            : [];
    }
}
