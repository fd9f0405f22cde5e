namespace Apparat.ByLaws;

/// <summary>Writes the minutes from the record alone. It counts nothing, and sees no rule.</summary>
internal sealed class MinutesWriter
{
    private readonly Paper _paper = new();

    // What the minutes have last said of the room.
    private string _room = "";
    private bool? _hadQuorum;

    public static Paper Write(MeetingRecord meeting)
    {
        var writer = new MinutesWriter();
        writer.AddOpening(meeting);
        foreach (var number in meeting.Numbers)
            writer.AddItem(number, meeting[number]);
        writer._paper.Add(meeting.Closed is { } closed ? $"The meeting closed at {closed.TrimEnd('.')}." : null, PaperStyle.Apart);
        writer._paper.Add("Signed by the chair: ____________________   Date: ____________", PaperStyle.Apart);
        return writer._paper;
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
            Lacking("a result", item => !item.IsFinished || item.Earlier.Exists(vote => vote.Recorded is null)),
            Lacking("an answer or the chair's declaration", item => item.Votes.Exists(vote => vote.Recorded is { AllMarks: not "" })),
        ];
        var blanks = ForItems(meeting, item => item.Votes.Exists(IsLeftBlank)) is { } open ? $"They leave the result of {open} blank." : "";
        return gaps.OfType<string>().ToList() is [_, ..] all
            ? VoteWording.Join($"The minutes still lack {Writing.List(all)}.", blanks)
            : null;

        string? Lacking(string what, Func<AgendaItem, bool> lacksIt) =>
            ForItems(meeting, lacksIt) is { } items ? $"{what} for {items}" : null;
    }

    /// <summary>"items 2, 5"; null if none fits.</summary>
    public static string? ForItems(MeetingRecord meeting, Func<AgendaItem, bool> fits) =>
        meeting.Numbers.Where(number => fits(meeting[number])).ToList() is [_, ..] numbers
            ? $"item{(numbers.Count > 1 ? "s" : "")} {string.Join(", ", numbers)}"
            : null;

    private static bool IsTaken(ItemVote vote) => vote is { Recorded: not null, Attendance.IsKnown: true, IsWithoutVote: false };

    private static bool IsLeftBlank(ItemVote vote) => vote is { IsDeclared: false, Recorded.RestsOnGuess: true };

    private static bool? HadQuorum(ItemVote? vote) => vote is null || IsLeftBlank(vote) ? null : vote.Recorded?.HadQuorum;

    // A full stop would spoil an address.
    private static bool EndsInWord(string note) =>
        note is [.., var last] && char.IsLetterOrDigit(last) && !ItemReader.Match(note, @"(://|www\.|@)\S*$").Success;

    // The names may be of another moment than the head count, and a reader must not take the one for the other.
    private static string LabelOfNames(string? names, Headcount room) =>
        (NameList.Count(names ?? ""), room.Present - (room.Guests ?? 0)) is ({ } named, { } counted) && named != counted
            ? Invariant($"Attending ({named} are named, and the count was {counted})")
            : "Attending";

    private static string OnQuorum(bool? hadQuorum) => hadQuorum is { } had ? $"{(had ? "A" : "No")} quorum was present." : "";

    private static string? Movers(AgendaItem item, ItemVote vote)
    {
        string?[] parts =
        [
            vote.MovedBy is { } mover ? $"{(item.IsElection && !vote.IsAmendment ? "proposed" : "moved")} by {mover}" : null,
            vote.SecondedBy is { } seconder ? $"seconded by {seconder}" : null,
        ];
        return parts is [null, null] ? null : VoteWording.AsSentence(Writing.Capital(string.Join(", ", parts.OfType<string>())));
    }

    private static string WordsOf(string? amendment) =>
        amendment is null ? "" : $"Amendment{(amendment.Split(' ')[0] is "to" or "that" ? "" : ":")} {VoteWording.AsSentence(amendment)}";

    private void AddOpening(MeetingRecord meeting)
    {
        var first = meeting.Votes.FirstOrDefault(IsTaken);
        var opening = first?.Attendance ?? meeting.Attendance;
        (_room, _hadQuorum) = (opening.Words, HadQuorum(first));
        var usualTitle = $"{meeting.Body ?? meeting.Kind.ToString().ToLowerInvariant()} meeting";
        _paper.Add($"Minutes of the {meeting.Title ?? usualTitle}", PaperStyle.Title);
        _paper.Add(meeting.Organisation, PaperStyle.Subtitle);
        _paper.Add("Date", meeting.Day is { } day ? $"{day.DayOfWeek} {DateText.Said(day)}" : null);
        _paper.Add("Time", meeting.Time);
        _paper.Add("Place", meeting.Place);
        _paper.Add("In the chair", meeting.Chair);
        _paper.Add("Minutes taken by", meeting.Secretary);
        _paper.Add("Present", opening.IsKnown ? VoteWording.Join($"{_room}.", OnQuorum(_hadQuorum)) : null);
        _paper.Add(LabelOfNames(meeting.Names, opening), meeting.Names);
        _paper.Add("Guests", meeting.GuestNames);
        _paper.Add("Apologies", meeting.Apologies);
        _paper.Add("Notice sent", meeting.NoticeSent is { } sent ? DateText.Said(sent) : null);
    }

    private void AddItem(int number, AgendaItem item)
    {
        _paper.Add(Invariant($"{number}. {item.Heading}"), PaperStyle.Heading);
        var hasRoomChanged = AddRoom(item.Votes[0]);
        _paper.Add(item.Wording, PaperStyle.Wording);
        _paper.Add(Movers(item, item.Vote));
        _paper.Add(item.Note is { } note && EndsInWord(note) ? $"{note}." : item.Note);
        foreach (var (at, vote) in item.Votes.Index())
        {
            hasRoomChanged = at == 0 ? hasRoomChanged : AddRoom(vote);
            if (vote.IsAmendment)
                _paper.Add(VoteWording.Join(WordsOf(vote.Amendment), Movers(item, vote)));
            var label = vote.IsAmendment ? null : VoteWording.Label(item, at + 1);
            _paper.Add(
                VoteWording.Join(
                    label is null ? "" : $"{label}.",
                    Result(item, vote),
                    QuorumIfNew(vote, hasRoomChanged),
                    vote.Recorded is { RestsOnGuess: false } recorded ? recorded.AllMarks : null
                )
            );
        }
    }

    // Whether people have come or gone.
    private bool AddRoom(ItemVote vote)
    {
        if (!IsTaken(vote) || vote.Attendance.Words == _room)
            return false;
        _room = vote.Attendance.Words;
        _paper.Add("Now present", $"{_room}.");
        return true;
    }

    // A decision may have a quorum of its own, so one that differs from the first is said at each vote.
    private string QuorumIfNew(ItemVote vote, bool hasRoomChanged) =>
        hasRoomChanged || (HadQuorum(vote) ?? true) != (_hadQuorum ?? true) ? OnQuorum(HadQuorum(vote)) : "";

    private static string Result(AgendaItem item, ItemVote vote)
    {
        var isToldByNote = item.Note is not null && vote is { Declared: "noted", HasFigures: false, IsAmendment: false };
        if (IsLeftBlank(vote))
            return VoteWording.Join(new VoteWording(item, vote).OnlyFigures, "Result: ____________");
        if (vote.Recorded is not null)
            return isToldByNote ? "" : new VoteWording(item, vote).Sentences;
        if (item.NeedsNoResult && !vote.HasResult)
            return "";
        var areFiguresPlain = vote.Figures.All(votes => votes.Scale == 0);
        return VoteWording.Join(areFiguresPlain ? new VoteWording(item, vote).Sentences : "", "[No result is recorded.]");
    }
}
