namespace Apparat.ByLaws;

/// <summary>A meeting as the site shows it.</summary>
/// <param name="File">The text of its file.</param>
/// <param name="Stem">For the names of its file and its papers.</param>
/// <param name="Fields">What is filled in.</param>
/// <param name="Meeting">Its deadlines, and the quorum now.</param>
/// <param name="PassedDeadlines">See <see cref="AgendaDeadlines.Passed"/>.</param>
/// <param name="Problem">What is wrong with the attendance.</param>
/// <param name="Items">The agenda.</param>
/// <param name="Minutes">With every result that is complete.</param>
/// <param name="Gaps">What those lack.</param>
/// <param name="NoticeGaps">What the notice leaves blank.</param>
/// <param name="Checked">How many decisions hold, fail or are not checked.</param>
/// <param name="Objections">Those that are open.</param>
/// <param name="Rules">Those that the marks rest on.</param>
/// <param name="ChangedRules">See <see cref="PreparedMeeting.ChangedSince"/>.</param>
/// <param name="HeadcountQuestion">See <see cref="HeadcountChange"/>.</param>
/// <param name="Forms">For the rules that nobody has given.</param>
internal sealed record AgendaView(
    string File,
    string Stem,
    Dictionary<string, string> Fields,
    MeetingView Meeting,
    string[] PassedDeadlines,
    string? Problem,
    AgendaItemView[] Items,
    PaperLine[] Minutes,
    string? Gaps,
    string? NoticeGaps,
    string? Checked,
    ObjectionView[] Objections,
    RuleView[] Rules,
    string[] ChangedRules,
    string? HeadcountQuestion,
    RuleForm[] Forms
)
{
    public static AgendaView Of(MeetingClerk clerk, MeetingRecord meeting, DateOnly today)
    {
        var (rules, problem) = (clerk.RulesOf(meeting), meeting.Form.Tally.FindContradiction());
        var complete = meeting.Votes.Any(vote => vote is { HasResult: true, Recorded: null })
            ? clerk.Apply(meeting, new MeetingEdit(MeetingAction.RecordAll))
            : meeting;
        AgendaItemView[] items = [.. meeting.Items.Select(item => AgendaItemView.Of(clerk, meeting, item))];
        var view = AgendaDeadlines.Only(rules, meeting).WorkOut(problem is null ? meeting.Form : meeting.Form with { Tally = new() });
        return new(
            clerk.Write(meeting),
            MeetingFile.StemOf(meeting),
            MeetingFields.Meeting.Of(meeting),
            view,
            AgendaDeadlines.Passed(view, meeting.Form, today),
            problem is null ? null : $"These numbers do not fit: {problem}.",
            items,
            [.. MinutesWriter.Write(complete).Lines],
            MinutesWriter.Gaps(complete),
            MeetingNoticeWriter.Gaps(view, meeting.Form, meeting),
            MarkTally.Of(items.SelectMany(item => item.Votes, (_, vote) => vote.Mark)).Text,
            [.. complete.OpenObjections.Select(one => new ObjectionView(one.Item, one.Vote, one.Text))],
            [.. items.SelectMany(item => item.Votes).SelectMany(vote => vote.Rules).DistinctBy(rule => rule.Id)],
            rules.ChangedSince,
            HeadcountChange.Question(meeting),
            [.. rules.Rules.Rows.Where(row => !row.IsGiven).Select(row => row.Form).OfType<RuleForm>()]
        );
    }
}

internal sealed record ObjectionView(int Item, int Vote, string Text);

/// <summary>An item with its votes, of which the last gives its result.</summary>
internal sealed record AgendaItemView(string Heading, ItemKind Kind, ItemVoteView[] Votes)
{
    public static AgendaItemView Of(MeetingClerk clerk, MeetingRecord meeting, AgendaItem item) =>
        new(
            item.Heading,
            item.Kind,
            [.. Enumerable.Range(1, item.Votes.Count).Select(number => ItemVoteView.Of(clerk, meeting, item, number))]
        );
}

/// <summary>A vote with its record and its check. See <see cref="RecordedResult"/> and <see cref="VoteCheck"/>.</summary>
internal sealed record ItemVoteView(
    string? Label,
    Dictionary<string, string> Fields,
    string? Result,
    string Marks,
    bool IsOutdated,
    string? Objection,
    CheckMark? Mark,
    string? OwnRoom,
    string Decision,
    string Needs,
    CountView? Count,
    string? Obstacle,
    bool CanRecord,
    bool LacksPlaces,
    bool IsForOnePlace,
    string[] Level,
    RuleView[] Rivals,
    RuleView[] Rules,
    RuleView[] Unconfirmed,
    ExceptionView[] Exceptions,
    RuleView? Ambiguous
)
{
    public static ItemVoteView Of(MeetingClerk clerk, MeetingRecord meeting, AgendaItem item, int number)
    {
        var (vote, check) = (item[number], clerk.Check(meeting, item, number));
        var room = meeting.AttendanceAt(vote).Words;
        var hasOwnRoom = vote.Recorded is null && room != meeting.Attendance.Words;
        var isOpenToRules = vote is { HasResult: true, IsWithoutVote: false, Recorded: null or { IsProvisional: true } };
        return new(
            VoteWording.Label(item, number),
            MeetingFields.Item.Of(item.At(number)),
            vote.Recorded?.Shown,
            vote.Recorded?.AllMarks ?? "",
            vote.Recorded is { IsOutdated: true },
            vote.Recorded is { } recorded ? recorded.Objection : check.Objection,
            check.Mark,
            hasOwnRoom ? $"Present for this vote: {room}." : null,
            check.Decision,
            check.Needs,
            check.Count,
            vote.HasResult ? check.Obstacle : null,
            check.Obstacle is null,
            check.LacksPlaces,
            item.At(number).IsForOnePlace,
            check.Level,
            check.RivalDecisions,
            check.CheckedBy,
            isOpenToRules ? check.Unconfirmed : [],
            check.Mark is null ? [] : check.Exceptions,
            check.Count?.Ambiguous
        );
    }
}
