using Apparat.Agendas;
using Apparat.Files.Tables;
using Apparat.Recounting.Attendance;
using Apparat.Reviewing.Meetings;

namespace Apparat.Site;

/// <summary>Change the file of a meeting as <c>apparat meeting</c> does, and show it. Without a file it is a new one.</summary>
/// <remarks>A paper comes in Base64, a notice and minutes for Word.</remarks>
internal sealed record MeetingCall(
    SentDocument Document,
    VisitorImportChoices Choices,
    DateOnly Today,
    MeetingEdit[] Edits,
    byte[]? File = null,
    MeetingPaper? Paper = null
) : DocumentCall(Document, Choices, Today)
{
    public MeetingReply Answer(ByLawDocument byLaws, CancellationToken cancel)
    {
        var prepared = new Dictionary<(MeetingKind, string?), PreparedMeeting>();
        var clerk = new MeetingClerk(RulesOf);
        var meeting = clerk.Apply(File is null ? new() : MeetingFileReader.Read("The file of the meeting", File), Edits);
        var bytes = Paper is { } paper
            ? new MeetingPaperWriter(RulesOf(meeting), meeting, meeting.Form).Write(paper, ".docx", DateTime.UtcNow)
            : null;
        return new(
            AgendaView.Of(clerk, meeting),
            bytes,
            [
                .. meeting.Items.Select(item =>
                    item is { Recorded: null, HasFigures: true } ? clerk.Count(meeting, item).RivalDecisions() : []
                ),
            ],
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
}

/// <summary>Each item has its <see cref="ItemCount.RivalDecisions"/>. There is an id if one of the other bodies meets.</summary>
internal sealed record MeetingReply(AgendaView Agenda, byte[]? Paper, RuleView[][] Rivals, string[] OtherBodies, string? BodyId);

/// <summary>Count a list of members. Nothing keeps it.</summary>
internal sealed record AttendanceCall(string Name, byte[] Bytes, TableAnswerView[] Answers, DateOnly? Day = null) : Call
{
    public AttendanceView Answer(CancellationToken cancel)
    {
        try
        {
            var (tally, notes) = AttendanceCounter.Count(TableInputFile.Of(Name, Bytes), new(TableAnswerView.Read(Answers)), Day, cancel);
            return new(MeetingFields.Attendance.Of(Headcount.Of(tally)), notes);
        }
        catch (TableException question)
        {
            return new([], [], TableQuestionView.Of(question));
        }
    }
}

/// <summary>While there is a question, nobody is counted.</summary>
internal sealed record AttendanceView(Dictionary<string, string> Fields, string[] Notes, TableQuestionView? Question = null);
