namespace Apparat.Cli;

/// <summary>What the options say of a meeting.</summary>
/// <param name="Form">All of it, for a count by itself.</param>
/// <param name="Details">The fields of the meeting that were given.</param>
/// <param name="Item">The same for one item.</param>
internal sealed record TypedMeeting(MeetingForm Form, Dictionary<string, string> Details, AgendaItem Item)
{
    /// <summary>The details that a list gives, and no option.</summary>
    public Dictionary<string, string> Listed { get; init; } = [];

    public MeetingEdit[] EditsOfDetails =>
        Listed.Count == 0
            ? [new(MeetingAction.Set, Fields: Details)]
            : [new(MeetingAction.Set, Fields: Details.Except(Listed).ToDictionary()), new(MeetingAction.TakeList, Fields: Listed)];

    /// <summary>The numbers that say who is there, without those of a list that yield to what a meeting has.</summary>
    public Dictionary<string, string> RoomFor(MeetingRecord meeting) =>
        Details
            .IntersectBy(MeetingFields.Attendance.Keys, one => one.Key)
            .ExceptBy(ListedAttendance.Yielding(meeting, Listed), one => one.Key)
            .ToDictionary();

    /// <summary>The same for people who came and went. It says which numbers are the list's, or they would pass for typed ones.</summary>
    public Dictionary<string, string> NewRoomFor(MeetingRecord meeting)
    {
        var room = RoomFor(meeting);
        if (Listed.Count > 0)
            room[ListedAttendance.FromTheList] = ListedAttendance.WithNumbersOf(meeting, Listed);
        return room;
    }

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
