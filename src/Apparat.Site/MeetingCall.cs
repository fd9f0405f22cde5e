using Apparat.Convening.Lists;
using Apparat.Importing;
using Apparat.Recounting.Evidence;
using Apparat.Recounting.Tables;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Convening;
using Apparat.Reviewing.Page;
using Apparat.Tallying;

namespace Apparat.Site;

/// <summary>Work out a meeting as <c>apparat meeting</c> does.</summary>
internal sealed record MeetingCall(SentDocument Document, Choices Choices, DateOnly Today, MeetingForm Form)
    : DocumentCall(Document, Choices, Today);

/// <summary>Write its calendar, its notice or the chair's sheet.</summary>
internal sealed record PaperCall(SentDocument Document, Choices Choices, DateOnly Today, MeetingForm Form, MeetingPaper Paper)
    : DocumentCall(Document, Choices, Today);

/// <summary>Count a list of members. Nothing keeps it.</summary>
internal sealed record AttendanceCall(string Name, byte[] Bytes, TableAnswerView[] Answers, DateOnly? Day = null) : Call
{
    public AttendanceView Answer(CancellationToken cancel)
    {
        try
        {
            var (tally, notes) = MemberList.Count(VoteFile.Of(Name, Bytes), new(TableAnswerView.Read(Answers)), Day, cancel);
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

/// <summary>See <see cref="DecisionList.Confirm"/>.</summary>
internal sealed record GivenRule(MeetingKind Kind, string Id, string? Words = null, string? Clause = null)
{
    public SavedAnswers AddTo(ScenarioDraft draft) =>
        new RuleIndex(draft.Source, draft.Page).Decisions(Kind).Confirm(draft, Id, Words, Clause);
}
