using Apparat.English;

namespace Apparat.Reviewing.Meetings;

/// <summary>The notice of a meeting as text to paste into a letter or an email. What the user must still fill in stands in brackets.</summary>
internal static class MeetingNoticeWriter
{
    private static readonly string[] ForMembers = ["motions", "amendments", "nominations", "proxies"];

    public static string Write(MeetingView meeting, MeetingForm form)
    {
        var (day, name) = (form.Day!.Value, meeting.Name.ToLowerInvariant());
        var notice = Array.Find(meeting.Deadlines, deadline => deadline.Rule.Id == "notice")!;
        var due = Array.FindAll(
            meeting.Deadlines,
            deadline => deadline.SafeDay is not null && ForMembers.Contains(deadline.Rule.Id.Split('-')[0])
        );
        string[] paragraphs =
        [
            $"{meeting.Title}\nNotice of the {name}",
            $"The {name} will be held on {day.DayOfWeek} {DateText.Said(day)}, at {Or(form.Time, "time")}, at {Or(form.Place, "place")}.",
            "Business:\n1. [Each item, with the full wording of any motion]",
            string.Join('\n', due.Select(one => $"{one.Rule.Title}: by {DateText.Said(one.SafeDay!.Value)}{Cited(one.Rule)}.")),
            meeting.Quorum.Readings is [var quorum] ? $"Please come: the quorum is {quorum}{Cited(meeting.Quorum)}." : "",
            $"[Name and office]\n[Date{WhenToSend(notice, due)}]",
        ];
        return string.Join("\n\n", paragraphs.Where(paragraph => paragraph.Length > 0)) + "\n";
    }

    private static string WhenToSend(DeadlineView notice, DeadlineView[] due)
    {
        if (notice.SafeDay is not { } last)
            return "";
        var sooner =
            due.Min(deadline => deadline.SafeDay) is { } earliest && earliest < last
                ? $". If your business needs the earliest deadline above, send it by {DateText.Said(earliest)}"
                : "";
        return $": send this by {DateText.Said(last)}{Cited(notice.Rule)}{sooner}";
    }

    private static string Or(string? given, string what) => string.IsNullOrWhiteSpace(given) ? $"[{what}]" : given.Trim();

    private static string Cited(RuleView rule) =>
        (rule.Clauses is [var clause, ..] ? $" ({clause.Citation})" : "") + (rule.IsConfirmed ? "" : " [not confirmed]");
}
