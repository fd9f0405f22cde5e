using Apparat.Agendas;
using Apparat.English;

namespace Apparat;

/// <summary>Writes the minutes from the record alone. It counts nothing, and sees no rule.</summary>
internal static class MinutesWriter
{
    private const string Quorate = "A quorum was present";

    public static Paper Write(MeetingRecord meeting)
    {
        var firstVote = meeting.Items.Find(item => item is { Recorded: not null, IsWithoutVote: false });
        var (opening, quorum) = (firstVote?.Attendance ?? meeting.Attendance, QuorumIn(firstVote?.Recorded!.Minutes ?? ""));
        var paper = new Paper();
        paper.Add($"Minutes of the {meeting.Body ?? meeting.Kind.ToString().ToLowerInvariant()} meeting", PaperStyle.Title);
        paper.Add(meeting.Organisation, PaperStyle.Subtitle);
        paper.Add("Date", meeting.Day is { } day ? $"{day.DayOfWeek} {DateText.Said(day)}" : null);
        paper.Add("Time", meeting.Time);
        paper.Add("Place", meeting.Place);
        paper.Add("In the chair", meeting.Chair);
        paper.Add("Minutes taken by", meeting.Secretary);
        paper.Add("Present", opening.IsKnown ? $"{opening.Words}. {quorum}".TrimEnd() : null);
        paper.Add("Attending", meeting.Names);
        paper.Add("Apologies", meeting.Apologies);
        paper.Add("Notice sent", meeting.NoticeSent is { } sent ? DateText.Said(sent) : null);
        var room = opening.Words;
        foreach (var (at, item) in meeting.Items.Index())
        {
            var hasChanged = item is { Recorded: not null, IsWithoutVote: false } && item.Attendance.Words != room;
            room = hasChanged ? item.Attendance.Words : room;
            paper.Add(Invariant($"{at + 1}. {item.Heading}"), PaperStyle.Heading);
            paper.Add("Now present", hasChanged ? $"{room}." : null);
            paper.Add(item.Wording, PaperStyle.Wording);
            paper.Add(Movers(item));
            paper.Add(item.Note is [.., var last] && char.IsLetterOrDigit(last) ? $"{item.Note}." : item.Note);
            paper.Add(Result(item, hasChanged ? "" : quorum));
        }
        paper.Add(meeting.Closed is { } closed ? $"The meeting closed at {closed.TrimEnd('.')}." : null, PaperStyle.Apart);
        paper.Add("Signed by the chair: ____________________   Date: ____________", PaperStyle.Apart);
        return paper;
    }

    /// <summary>What the minutes lack before they can be sent out; null if nothing.</summary>
    public static string? Gaps(MeetingRecord meeting)
    {
        string?[] gaps =
        [
            meeting.Organisation is null ? "the organisation" : null,
            meeting.Day is null ? "the day" : null,
            meeting.Place is null ? "the place" : null,
            meeting.Chair is null ? "the chair" : null,
            meeting.Items.IsEmpty ? "an agenda" : null,
            ForItems("a result", item => item.Recorded is null),
            ForItems("a check of the rules", item => item.Recorded is { Marks: not "" }),
        ];
        return gaps.OfType<string>().ToList() is [_, ..] all ? $"The minutes still lack {Writing.List(all)}." : null;

        string? ForItems(string what, Func<AgendaItem, bool> lacksIt) =>
            meeting.Numbers.Where(number => lacksIt(meeting[number])).ToList() is [_, ..] numbers
                ? $"{what} for item{(numbers.Count > 1 ? "s" : "")} {string.Join(", ", numbers)}"
                : null;
    }

    private static string QuorumIn(string minutes) =>
        minutes.LastIndexOf(Quorate, StringComparison.Ordinal) is >= 0 and var at ? minutes[at..] : "";

    private static string? Movers(AgendaItem item)
    {
        string?[] parts =
        [
            item.MovedBy is { } mover ? $"{(item.IsElection ? "proposed" : "moved")} by {mover}" : null,
            item.SecondedBy is { } seconder ? $"seconded by {seconder}" : null,
        ];
        return parts is [null, null] ? null : $"{Writing.Capital(string.Join(", ", parts.OfType<string>())).TrimEnd('.')}.";
    }

    private static string? Result(AgendaItem item, string quorumSaidAbove)
    {
        if (item.Recorded is not { } recorded)
            return "[No result is recorded.]";
        if (item is { Outcome: ItemOutcome.Noted, Note: not null })
            return null;
        var sentences = QuorumIn(recorded.Minutes) == quorumSaidAbove ? recorded.Minutes[..^quorumSaidAbove.Length] : recorded.Minutes;
        return $"{sentences.TrimEnd()} {recorded.Marks}".TrimEnd();
    }
}
