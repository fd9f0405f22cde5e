using Apparat.Files.Tables;
using Apparat.Recounting.Attendance;
using Apparat.Reviewing.Meetings;
using Apparat.Tallying;

namespace Apparat.Site;

/// <summary>Work out a meeting as <c>apparat meeting</c> does.</summary>
internal sealed record MeetingCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, MeetingForm Form)
    : DocumentCall(Document, Choices, Today);

/// <summary>Write its calendar, its notice or the chair's sheet.</summary>
internal sealed record PaperCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, MeetingForm Form, MeetingPaper Paper)
    : DocumentCall(Document, Choices, Today);

/// <summary>Write the minutes of the votes that were taken.</summary>
internal sealed record MinutesCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, MeetingForm[] Votes)
    : DocumentCall(Document, Choices, Today);

/// <summary>Count a list of members. Nothing keeps it.</summary>
internal sealed record AttendanceCall(string Name, byte[] Bytes, TableAnswerView[] Answers, DateOnly? Day = null) : Call
{
    public AttendanceView Answer(CancellationToken cancel)
    {
        try
        {
            var (tally, notes) = AttendanceCounter.Count(TableInputFile.Of(Name, Bytes), new(TableAnswerView.Read(Answers)), Day, cancel);
            return new(tally, notes);
        }
        catch (TableException question)
        {
            return new(new(), [], TableQuestionView.Of(question));
        }
    }
}

/// <summary>While there is a question, nobody is counted.</summary>
internal sealed record AttendanceView(MeetingTally Tally, string[] Notes, TableQuestionView? Question = null);
