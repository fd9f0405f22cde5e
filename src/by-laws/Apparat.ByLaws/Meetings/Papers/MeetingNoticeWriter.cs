namespace Apparat.ByLaws;

/// <summary>The notice of a meeting, with its agenda. It states only confirmed rules. What the user must still fill in stands in brackets.</summary>
internal static class MeetingNoticeWriter
{
    private static readonly string[] ForMembers = ["motions", "amendments", "nominations", "proxies"];

    public static Paper Write(PreparedMeeting rules, MeetingForm form, MeetingRecord record)
    {
        var meeting = rules.WorkOut(form);
        var (day, name) = (form.Day!.Value, record.Title ?? meeting.Name.ToLowerInvariant());
        var notice = AgendaDeadlines.OfNotice(record, meeting, rules.Rules);
        var due = DueFromMembers(meeting);
        var paper = new Paper();
        paper.Add(Or(OrganisationOf(meeting, record), "Name of the organisation"), PaperStyle.Title);
        paper.Add($"Notice of the {name}", PaperStyle.Subtitle);
        paper.Add(
            $"The {name} will be held on {day.DayOfWeek} {DateText.Said(day)}, at {Or(form.Time, "time")}, at {Or(form.Place, "place")}."
        );
        AddAgenda(paper, record);
        paper.Add(due is [] ? null : "Deadlines:", PaperStyle.Heading);
        foreach (var (rule, _, last, _, _) in due)
            paper.Add(rule.Title, $"by {(rule.IsConfirmed ? DateText.Said(last!.Value) + Cited(rule) : "[date]")}.");
        if (meeting.Quorum is { IsConfirmed: true, Readings: [_] } quorum)
            paper.Add($"Please come: the quorum is {quorum.Words}{Cited(quorum)}.", PaperStyle.Apart);
        paper.Add(record.Secretary is { } secretary ? $"{secretary}, Secretary" : "[Name and office]", PaperStyle.Apart);
        if (form.Sent is { } sent)
            paper.Add(DateText.Said(sent));
        else if (record.Secretary is null)
            paper.Add($"[Date{WhenToSend(notice, due)}]");
        return paper;
    }

    /// <summary>What the notice leaves blank; null if nothing.</summary>
    public static string? Gaps(MeetingView meeting, MeetingForm form, MeetingRecord record)
    {
        string?[] gaps =
        [
            OrganisationOf(meeting, record) is null ? "the name of the organisation" : null,
            string.IsNullOrWhiteSpace(form.Time) ? "the time" : null,
            string.IsNullOrWhiteSpace(form.Place) ? "the place" : null,
            record.Items.IsEmpty ? "the agenda" : null,
            record.Secretary is null ? "the secretary" : null,
            .. DueFromMembers(meeting)
                .Where(deadline => !deadline.Rule.IsConfirmed)
                .Select(deadline => $"the date of “{deadline.Rule.Title}” (confirm that rule first)"),
        ];
        return gaps.OfType<string>().ToList() is [_, ..] all ? $"The notice leaves a blank for {Writing.List(all)}." : null;
    }

    private static string? OrganisationOf(MeetingView meeting, MeetingRecord record) =>
        record.Organisation ?? OrganisationName.In(meeting.Title);

    private static DeadlineView[] DueFromMembers(MeetingView meeting) =>
        [
            .. from deadline in meeting.Deadlines
            let id = deadline.Rule.Id
            where deadline.Due is not null && ForMembers.Contains(id.Split('-')[0])
            where !id.StartsWith(RuleIds.CallForNominations, StringComparison.Ordinal)
            select deadline,
        ];

    private static void AddAgenda(Paper paper, MeetingRecord record)
    {
        paper.Add("Business:", PaperStyle.Heading);
        paper.Add(record.Items.IsEmpty ? "1. [Each item, with the full wording of any motion]" : null);
        foreach (var (at, item) in record.Items.Index())
        {
            paper.Add(Invariant($"{at + 1}. {item.Heading}"));
            paper.Add(item.Wording, PaperStyle.Wording);
            paper.Add(
                item.Votes[0].Candidates is [] ? null : $"Standing: {Writing.List(item.Votes[0].Candidates.Select(one => one.Name))}",
                PaperStyle.Wording
            );
        }
    }

    private static string WhenToSend(DeadlineView? notice, DeadlineView[] due)
    {
        if (notice?.SafeDay is not { } last)
            return "";
        var sooner =
            due.Min(deadline => deadline.SafeDay) is { } earliest && earliest < last
                ? $". If your business needs the earliest deadline above, send it by {DateText.Said(earliest)}"
                : "";
        return $": send this by {DateText.Said(last)}{Cited(notice.Rule)}{sooner}";
    }

    private static string Or(string? given, string what) => string.IsNullOrWhiteSpace(given) ? $"[{what}]" : given.Trim();

    private static string Cited(RuleView rule) => rule.Clauses is [var clause, ..] ? $" ({clause.Citation})" : "";
}
