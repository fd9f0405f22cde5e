using System.Globalization;

namespace Apparat.Agendas;

internal enum MeetingAction
{
    /// <summary>Fills in fields of the meeting or of an item. The text is a result for <see cref="ResultReader"/>.</summary>
    Set,

    /// <summary>Adds an item for each line of the text, or one with the fields.</summary>
    Add,
    Record,

    /// <summary>Records every result that is complete.</summary>
    RecordAll,

    /// <summary>Opens a recorded item again, with the text as its correction. It keeps its attendance.</summary>
    Change,
    MoveUp,
    Remove,
}

/// <summary>One step in keeping a meeting. Items are numbered from 1, and 0 is the meeting itself.</summary>
internal sealed record MeetingEdit(MeetingAction Action, int Item = 0, Dictionary<string, string>? Fields = null, string? Text = null);

/// <summary>Makes every change to a meeting, for the terminal and the site. Only <see cref="MeetingAction.Change"/> alters a recorded vote.</summary>
/// <param name="rulesOf">Gives the rules for a meeting of this kind.</param>
internal sealed class MeetingClerk(Func<MeetingRecord, PreparedMeeting> rulesOf)
{
    public static string TooManyItems =>
        Invariant($"An agenda takes at most {MeetingRecord.MostItems} items. Keep the others as another meeting.");

    public PreparedMeeting RulesOf(MeetingRecord meeting) => rulesOf(meeting);

    public ItemCount Count(MeetingRecord meeting, AgendaItem item) => new(rulesOf(meeting), meeting, item);

    /// <exception cref="ByLawException">An edit cannot be made. Then none is.</exception>
    public MeetingRecord Apply(MeetingRecord meeting, params IEnumerable<MeetingEdit> edits)
    {
        var edited = edits.Aggregate(meeting, ApplyOne);
        return edited with
        {
            Organisation = edited.Organisation ?? OrganisationIn(rulesOf(edited).Rules.Title),
            Items = edited.Items.ConvertAll(item => WithoutSettledMarks(edited, item)),
        };
    }

    /// <summary>The text of its file.</summary>
    public string Write(MeetingRecord meeting) => MeetingFile.Write(meeting, Summary(meeting));

    /// <summary>"20 April: send notice by 29 March".</summary>
    public string Summary(MeetingRecord meeting)
    {
        var view = rulesOf(meeting).WorkOut(meeting.Form with { Tally = new() });
        var recorded = meeting.Items.Count(item => item.Recorded is not null);
        var state = meeting switch
        {
            { IsFinished: true } when meeting.Items.Exists(item => item.Recorded is { Marks: not "" }) =>
                "confirm the rules for the minutes",
            { IsFinished: true } => "the minutes are ready",
            _ when recorded > 0 => Invariant($"{recorded} of {meeting.Items.Count} items recorded"),
            { NoticeSent: null, Attendance.IsKnown: false } when Array.Find(view.Deadlines, one => one.IsNotice)?.SafeDay is { } last =>
                $"send notice by {Said(last)}",
            _ => $"{English.Writing.Count(meeting.Items.Count, "item")} on the agenda",
        };
        return $"{(meeting.Day is { } day ? Said(day) : view.Name)}: {state}";

        static string Said(DateOnly day) => day.ToString("d MMMM", CultureInfo.InvariantCulture);
    }

    /// <summary>What Change would make of a recorded vote, if that matters; otherwise null.</summary>
    public string? RemarkOn(MeetingRecord meeting, AgendaItem item) =>
        item.Recorded is { } kept
        && Recount(meeting, item) is { } now
        && (now.Result != kept.Result || (kept.Marks.Length > 0 && !kept.IsBorneOutBy(now)))
            ? $"Recorded under an earlier rule. If you change it, the rule of today gives: {now.Result}."
            : null;

    /// <summary>What an edit in the file makes of each vote that was recorded.</summary>
    public IEnumerable<string> Recounts(MeetingRecord meeting) =>
        from number in meeting.Numbers
        where meeting[number].ResultBeforeEdit is not null
        let now = Recount(meeting, meeting[number])?.Result ?? "no result"
        select Invariant(
            $"Item {number} was edited, so it is counted by the rules of today. Was: {meeting[number].ResultBeforeEdit}. Now: {now}."
        );

    /// <summary>The marked items whose rule was corrected since, and whose result that would not turn.</summary>
    public int[] Outdated(MeetingRecord meeting) =>
        [
            .. meeting.Numbers.Where(number =>
                meeting[number].Recorded is { Marks: not "" } kept
                && Recount(meeting, meeting[number]) is { Marks: "" } now
                && now.Result == kept.Result
            ),
        ];

    private MeetingRecord ApplyOne(MeetingRecord meeting, MeetingEdit edit) =>
        edit.Action switch
        {
            MeetingAction.Set when edit.Item == 0 => SetDetails(meeting, edit.Fields),
            MeetingAction.Set => SetItem(meeting, edit),
            MeetingAction.Add => Add(meeting, edit),
            MeetingAction.Record => meeting.With(edit.Item, Count(meeting, Unrecorded(meeting, edit.Item)).Record()),
            MeetingAction.RecordAll => meeting with { Items = meeting.Items.ConvertAll(item => TryRecord(meeting, item)) },
            MeetingAction.Change => Change(meeting, edit),
            MeetingAction.MoveUp => meeting.With(edit.Item, meeting[edit.Item - 1]).With(edit.Item - 1, meeting[edit.Item]),
            _ => meeting with { Items = meeting.Items.Remove(Unrecorded(meeting, edit.Item), ReferenceEqualityComparer.Instance) },
        };

    private MeetingRecord Change(MeetingRecord meeting, MeetingEdit edit)
    {
        var before = meeting[edit.Item];
        var changed = SetItem(meeting.With(edit.Item, before with { Recorded = null }), edit);
        return before.Recorded is not null && edit.Text is not null && Count(changed, changed[edit.Item]).Mistake is { } mistake
            ? throw Refusal(edit.Item, mistake)
            : changed;
    }

    private MeetingRecord SetDetails(MeetingRecord meeting, Dictionary<string, string>? fields)
    {
        var changed = MeetingFields.Meeting.Set(meeting, fields);
        return changed.Attendance with { Members = meeting.Attendance.Members } == meeting.Attendance
            ? changed
            : changed with
            {
                Items = meeting.Items.ConvertAll(item => KeepAttendance(meeting, item)),
            };
    }

    private MeetingRecord SetItem(MeetingRecord meeting, MeetingEdit edit)
    {
        var before = meeting[edit.Item];
        var item = MeetingFields.Item.Set(before, edit.Fields);
        item = edit.Text is null ? item : ReadResult(edit.Item, item, edit.Text);
        if (MeetingFields.CheckOf(item) != MeetingFields.CheckOf(before))
            _ = Unrecorded(meeting, edit.Item);
        if (edit.Text is null || before.Attendance.IsKnown)
            return meeting.With(edit.Item, item);
        // "present 31" beside a new result holds from this vote on, and says nothing of an earlier one.
        var earlier = meeting.Items.FindIndex(
            0,
            edit.Item - 1,
            one => one is { HasResult: true, IsWithoutVote: false, Recorded: null } && !meeting.AttendanceAt(one).IsKnown
        );
        if (item.Attendance.IsKnown && earlier >= 0)
            throw Refusal(earlier + 1, "Give the number present for this vote first, as in \"present 30\".");
        return SetDetails(meeting, MeetingFields.Attendance.Of(item.Attendance)).With(edit.Item, item with { Attendance = new() });
    }

    private static ByLawException Refusal(int number, string why) => new(Invariant($"Nothing was changed. Item {number}: {why}"));

    private static AgendaItem ReadResult(int number, AgendaItem item, string line)
    {
        try
        {
            return ResultReader.Read(item, line);
        }
        catch (ByLawException refusal)
        {
            throw Refusal(number, refusal.Message);
        }
    }

    private static MeetingRecord Add(MeetingRecord meeting, MeetingEdit edit)
    {
        var added = edit.Text is null
            ? [new() { Title = "Motion" }]
            : Array.ConvertAll(new FieldValue("agenda", edit.Text).Lines, ItemReader.Read);
        return meeting.Items.Count + added.Length > MeetingRecord.MostItems
            ? throw new ByLawException(TooManyItems)
            : meeting with
            {
                Items = meeting.Items.AddRange(added.Select(item => MeetingFields.Item.Set(item, edit.Fields))),
            };
    }

    private AgendaItem TryRecord(MeetingRecord meeting, AgendaItem item) =>
        item is { Recorded: null, HasResult: true } && Count(meeting, item) is { Obstacle: null } count
            ? count.Record()
            : KeepAttendance(meeting, item);

    // A vote may have been announced before it is recorded, so a latecomer does not touch that one either.
    private AgendaItem KeepAttendance(MeetingRecord meeting, AgendaItem item) =>
        item is { Recorded: null, HasResult: true } && Count(meeting, item).IsTaken
            ? item with
            {
                Attendance = Headcount.Of(meeting.AttendanceAt(item).Tally),
            }
            : item;

    // "Not confirmed" goes once somebody confirms the very rule by which the vote was counted.
    private AgendaItem WithoutSettledMarks(MeetingRecord meeting, AgendaItem item) =>
        item.Recorded is { Marks: not "" } kept
        && Recount(meeting, item) is { } now
        && kept.IsBorneOutBy(now)
        && now.Marks.Length < kept.Marks.Length
            ? item with
            {
                Recorded = kept with { Marks = now.Marks, Clauses = now.Clauses },
            }
            : item;

    private RecordedResult? Recount(MeetingRecord meeting, AgendaItem item) =>
        Count(meeting, item) is { Obstacle: null } count ? count.Record().Recorded : null;

    private static AgendaItem Unrecorded(MeetingRecord meeting, int number) =>
        meeting[number].Recorded is { } recorded
            ? throw new ByLawException(Invariant($"Item {number} is recorded: {recorded.Result}. Only \"change\" alters it."))
            : meeting[number];

    private static string? OrganisationIn(string title)
    {
        const string Rules = @"(rules|bye?[- ]?laws|constitution|statutes|articles( of \w+)?|charter)";
        var name = ItemReader.Match(
            title,
            $@"^(.{{0,40}}\b{Rules} (of|for) (the )?)?(?<name>.*?)([\s:,–-]*\b{Rules}( (and|&) {Rules})?(,? (as |adopted|amended|revised|\().*)?)?$"
        );
        return new FieldValue("organisation", name.Groups["name"].Value).Line;
    }
}
