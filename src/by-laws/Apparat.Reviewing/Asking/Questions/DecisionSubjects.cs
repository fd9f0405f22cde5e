namespace Apparat.Reviewing.Asking;

/// <summary>What can be decided. Each is a subject of the thesaurus.</summary>
internal static class DecisionSubjects
{
    /// <summary>Those that have rules of their own, so that a general rule is no guide to them.</summary>
    public static readonly HashSet<Subject> Grave = [Subject.Amend, Subject.Remove, Subject.Expel, Subject.Dissolve, Subject.Merge];

    public static readonly HashSet<Subject> Routine =
    [
        Subject.Vacancy,
        Subject.Appeal,
        Subject.Elect,
        Subject.Dues,
        Subject.Admit,
        Subject.Agenda,
        Subject.Discipline,
        Subject.Spend,
        Subject.Borrow,
        Subject.Honorary,
    ];

    public static readonly Subject[] All = [.. Grave, .. Routine, Subject.Unmet, Subject.Nominate, Subject.Adjourn];

    public static readonly Subject[] Occasions = [Subject.Special, Subject.Annual, Subject.Regular];

    private static readonly Subject[] Precedence =
    [
        Subject.Dissolve,
        Subject.Merge,
        Subject.Appeal,
        Subject.Remove,
        Subject.Expel,
        Subject.Amend,
        Subject.Unmet,
        Subject.Nominate,
        Subject.Discipline,
        Subject.Dues,
        Subject.Borrow,
        Subject.Honorary,
        Subject.Admit,
        Subject.Vacancy,
        Subject.Elect,
        Subject.Spend,
    ];

    /// <summary>False for null, which stands for ordinary business or for any kind of meeting.</summary>
    public static bool Contains(this IEnumerable<Subject> subjects, Subject? subject) =>
        subject is { } named && Enumerable.Contains(subjects, named);

    /// <summary>The first of some subjects that passes a test; null if none does.</summary>
    public static Subject? FirstOrNull(this IEnumerable<Subject> subjects, Func<Subject, bool> test)
    {
        foreach (var subject in subjects)
        {
            if (test(subject))
                return subject;
        }
        return null;
    }

    /// <summary>The one that a question of this kind is about, of those that it names.</summary>
    public static Subject? Of(Inquiry read, InquiryKind kind)
    {
        var matter = Precedence.FirstOrNull(m =>
            (read.Subjects.Contains(m) && !(m == Subject.Dues && kind != InquiryKind.Other && read.Subjects.Contains(Subject.Arrears)))
            || (m == Subject.Unmet && read.Cues.Contains(Cue.NoMeeting))
        );
        var wantsMeeting = read.Subjects.Contains(Subject.Special) || (read.Subjects.Contains(Subject.Call) && read.Stems.Contains("meet"));
        return kind switch
        {
            InquiryKind.Steps when wantsMeeting && matter is not (Subject.Remove or Subject.Expel or Subject.Amend) => Subject.Call,
            InquiryKind.Signatures when wantsMeeting && matter is not Subject.Remove => null,
            InquiryKind.Signatures when read.Subjects.Contains(Subject.Secret) => Subject.Secret,
            InquiryKind.Signatures when matter is null && read.Subjects.Contains(Subject.Referendum) => Subject.Referendum,
            InquiryKind.Signatures when matter is null && read.Subjects.Contains(Subject.Agenda) => Subject.Agenda,
            InquiryKind.Quorum when read.Subjects.Contains(Subject.Adjourn) => Subject.Adjourn,
            InquiryKind.Quorum when matter is Subject.Vacancy or Subject.Unmet or Subject.Spend => null,
            InquiryKind.Vote when matter is Subject.Nominate && read.Subjects.Contains(Subject.Elect) => Subject.Elect,
            InquiryKind.Vote when matter is Subject.Vacancy && read[Counted.Vacant] is not null => null,
            InquiryKind.Notice when matter is Subject.Unmet or Subject.Spend => null,
            _ => matter,
        };
    }

    /// <summary>Those that it names only to rule them out, as in "no elections are planned". "No amendment notice" denies only the notice.</summary>
    public static IEnumerable<Subject> FindDenied(Inquiry read) =>
        from found in PhraseList.Subjects.In(read.Stems)
        where found.Entry is Subject.Amend or Subject.Elect or Subject.Vacancy
        group found by found.Entry into same
        where
            same.All(found =>
                read.Stems[..found.Start] is [.., "no"]
                || (read.Stems[..found.Start] is [.., "no", var word] && PassageSearch.IsTelling(word))
            )
        where same.All(found => PhraseList.Subjects.StartOf(Subject.Notice, read.Stems[found.End..]) != 0)
        select same.Key;
}
