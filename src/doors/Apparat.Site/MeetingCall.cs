using Apparat.Readers;

namespace Apparat.Site;

/// <summary>Change the file of a meeting as <c>apparat meeting</c> does, and show it. Without a file it is a new one.</summary>
/// <remarks>A paper comes in Base64, a notice and minutes for Word. A new meeting follows the last of the other files.</remarks>
internal sealed record MeetingCall(
    SentDocument Document,
    VisitorImportChoices Choices,
    DateOnly Today,
    MeetingEdit[] Edits,
    byte[]? File = null,
    MeetingPaper? Paper = null,
    byte[][]? Others = null
) : DocumentCall(Document, Choices, Today)
{
    public MeetingReply Answer(ByLawDocument byLaws, CancellationToken cancel)
    {
        var prepared = new Dictionary<(MeetingKind, string?), PreparedMeeting>();
        var clerk = new MeetingClerk(RulesOf);
        var before = File is null ? Following(new()) : MeetingFileReader.Read("The file of the meeting", File);
        var meeting = clerk.Apply(before, Edits);
        meeting = meeting.IsOfSameBody(before) || !before.Items.IsEmpty ? meeting : Following(WithoutTakenOver(meeting, before));
        var bytes = Paper is { } paper
            ? new MeetingPaperWriter(clerk.RulesOf(meeting), meeting, meeting.Form).Write(paper, ".docx", DateTime.UtcNow)
            : null;
        return new(
            AgendaView.Of(clerk, meeting, Today),
            bytes,
            [.. byLaws.OtherBodies().Select(body => body.Name)],
            RulesOf(meeting).BodyId
        );

        PreparedMeeting RulesOf(MeetingRecord one) =>
            prepared.GetValueOrDefault((one.Kind, one.Body))
            ?? (
                prepared[(one.Kind, one.Body)] = one.Body is null
                    ? byLaws.PrepareMeeting(one.Kind)
                    : byLaws.PrepareMeeting(one.Body, cancel)
            );
    }

    private MeetingRecord Following(MeetingRecord meeting) => MeetingFields.Meeting.Set(meeting, TakenOverBy(meeting));

    private Dictionary<string, string> TakenOverBy(MeetingRecord meeting) => meeting.TakeOver((Others ?? []).Select(ReadOrEmpty));

    // Another body has other officers. What a person has typed stays.
    private MeetingRecord WithoutTakenOver(MeetingRecord meeting, MeetingRecord before)
    {
        var untouched = TakenOverBy(new() { Kind = before.Kind, Body = before.Body }).Intersect(MeetingFields.Meeting.Of(meeting));
        return MeetingFields.Meeting.Set(meeting, untouched.ToDictionary(one => one.Key, _ => ""));
    }

    // A mistake in another meeting shows when that one is opened.
    private static MeetingRecord ReadOrEmpty(byte[] file)
    {
        try
        {
            return MeetingFileReader.Read("", file);
        }
        catch (AnswersException)
        {
            return new();
        }
    }
}

/// <summary>There is an id if one of the other bodies meets.</summary>
internal sealed record MeetingReply(AgendaView Agenda, byte[]? Paper, string[] OtherBodies, string? BodyId);

/// <summary>Count a list of members, and compare it with what is typed in the file of a meeting. Nothing keeps it.</summary>
internal sealed record AttendanceCall(string Name, byte[] Bytes, TableAnswerView[] Answers, DateOnly? Day = null, byte[]? Meeting = null)
    : Call
{
    public AttendanceView Answer(CancellationToken cancel)
    {
        try
        {
            var list = AttendanceCounter.Count(TableInputFile.Of(Name, Bytes), new(TableAnswerView.Read(Answers)), Day, cancel);
            var unmarked = new TableException(
                "No column says who is present. Did everybody on the list come?",
                PresenceReader.EverybodyCame
            );
            var fields = MeetingFields.Of(list);
            var meeting = Meeting is null ? new() : MeetingFileReader.Read("The file of the meeting", Meeting);
            var differences = Array.ConvertAll(ListedAttendance.Differences(meeting, fields), one => new ListDifferenceView(
                one.Key,
                one.Listed,
                one.Sentence,
                one.IsOfNames
            ));
            return new(fields, differences, list.Tally.Present is null ? TableQuestionView.Of(unmarked) : null);
        }
        catch (TableException question)
        {
            return new([], [], TableQuestionView.Of(question));
        }
    }
}

/// <summary>A question without any fields must be answered before anybody is counted.</summary>
internal sealed record AttendanceView(
    Dictionary<string, string> Fields,
    ListDifferenceView[] Differences,
    TableQuestionView? Question = null
);

/// <summary>A field in which what was typed stays, unless the visitor chooses the list's.</summary>
internal sealed record ListDifferenceView(string Key, string Listed, string Sentence, bool IsOfNames);
