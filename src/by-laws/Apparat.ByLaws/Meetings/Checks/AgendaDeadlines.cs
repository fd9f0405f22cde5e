namespace Apparat.ByLaws;

/// <summary>The deadlines that follow from what is on an agenda.</summary>
internal static class AgendaDeadlines
{
    private static readonly (string Deadline, string Decision)[] OfBusiness =
    [
        (RuleIds.NoticeOf(RuleIds.Nominate), RuleIds.Elect),
        .. RuleIds.UsualDecisions.Select(decision => (RuleIds.NoticeOf(decision), decision)),
    ];

    /// <summary>The rules without the deadlines for business that is not on the agenda. An empty agenda keeps them all.</summary>
    public static PreparedMeeting Only(PreparedMeeting prepared, MeetingRecord meeting)
    {
        var rules = prepared.Rules;
        var needless = meeting.Items.IsEmpty
            ? []
            : Array.FindAll(OfBusiness, one => !meeting.Items.Exists(item => MayBe(item, one.Decision)));
        return prepared with
        {
            Rules = rules with
            {
                Rows = rules.Rows.RemoveAll(row => row.Part == MeetingRuleKind.Deadline && IsNeedless(row.Id)),
                OnOtherDays = rules.OnOtherDays.RemoveAll(clause => clause.Deadline is { } id && IsNeedless(id)),
            },
        };

        bool MayBe(AgendaItem item, string decision) =>
            DecisionOf(item, rules).StartsWith(decision, StringComparison.Ordinal)
            || (item is { Kind: ItemKind.Motion, Vote.Decision: null } && item.Subject.MayBe(decision));

        bool IsNeedless(string deadline) => Array.Exists(needless, one => deadline.StartsWith(one.Deadline, StringComparison.Ordinal));
    }

    /// <summary>
    /// The notice carries the agenda, so it is due by the earliest deadline of the meeting and of any decision on that agenda.
    /// Null if the rules set none, if one of them is not given, or if the meeting has no day yet.
    /// </summary>
    public static DeadlineView? OfNotice(MeetingRecord meeting, MeetingView view, ResolvedMeetingRules rules)
    {
        var ofDecisions = meeting
            .Items.Select(item => rules.FindDecision(DecisionOf(item, rules))?.Notice)
            .Where(notice => notice is { IsSentOut: true })
            .Select(notice => notice!.Id)
            .ToHashSet();
        var due = Array.FindAll(view.Deadlines, deadline => deadline.IsNotice || ofDecisions.Contains(deadline.Rule.Id));
        return Array.Exists(due, deadline => deadline.Rule.Topic is not null)
            ? null
            : due.Where(deadline => deadline.SafeDay is not null).MinBy(deadline => (deadline.SafeDay, !deadline.IsNotice));
    }

    /// <summary>A warning for each deadline that has passed, while the meeting lies ahead and its notice has not gone out.</summary>
    public static string[] Passed(MeetingView view, MeetingForm form, DateOnly today) =>
        form is { Sent: null, Tally.Present: null } && form.Day >= today
            ?
            [
                .. from deadline in view.Deadlines
                where deadline.SafeDay < today
                select $"{deadline.Rule.Title}: the last safe day was {DateText.Said(deadline.SafeDay!.Value)}, which has passed. "
                    + "Unless this was done in time, choose a later day for the meeting.",
            ]
            : [];

    private static string DecisionOf(AgendaItem item, ResolvedMeetingRules rules) =>
        item.Vote.Decision ?? ItemReader.DecisionOf(item, rules);
}
