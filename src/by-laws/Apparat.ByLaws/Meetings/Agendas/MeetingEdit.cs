namespace Apparat.ByLaws;

internal enum MeetingAction
{
    /// <summary>Fills in fields of the meeting or of an item. The text is a result for <see cref="ResultReader"/>.</summary>
    /// <remarks>A head count that is given so corrects every vote that is still open.</remarks>
    Set,

    /// <summary>The same for the fields of a list of attendance, which replaces any earlier list, and nothing that was typed.</summary>
    TakeList,

    /// <summary>The same where the result or the figures of a recorded vote may be corrected. It keeps its attendance and its rules.</summary>
    Change,

    /// <summary>Adds an item for each line of the text, or one with the fields.</summary>
    Add,

    /// <summary>Gives an item a vote on an amendment, before its last vote.</summary>
    AddAmendment,

    /// <summary>Gives an item another ballot, and keeps the one before.</summary>
    AddBallot,

    /// <summary>Says that people came and went, so that the votes so far keep their numbers. The fields are the new head count, if any.</summary>
    ComeAndGo,

    /// <summary>Says that the head count was wrong, so that the votes which had it are counted with the new one.</summary>
    CorrectHeadcount,
    Record,

    /// <summary>Records every result that is complete.</summary>
    RecordAll,

    /// <summary>Counts an item by the rules of today, or the whole meeting, which then gives up those of its day. The fields correct its head count.</summary>
    Recount,

    /// <summary>Puts an item back as it is in the text, which is an earlier state of the file.</summary>
    Restore,
    MoveUp,

    /// <summary>Takes away an item without a recorded vote, or an earlier vote of an item.</summary>
    Remove,
}

/// <summary>One step in keeping a meeting.</summary>
/// <param name="Action">What is done.</param>
/// <param name="Item">From 1. With 0 it is the meeting itself.</param>
/// <param name="Fields">By their keys in the file.</param>
/// <param name="Text">See each action.</param>
/// <param name="Vote">Which vote of the item, from 1. With 0 it is the last.</param>
internal sealed record MeetingEdit(
    MeetingAction Action,
    int Item = 0,
    Dictionary<string, string>? Fields = null,
    string? Text = null,
    int Vote = 0
);
