namespace Apparat.Reviewing;

/// <summary>Tells which decision a question is about.</summary>
internal static class AskedMatter
{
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

    /// <summary>The decision that a question of this kind is about, of those that it names.</summary>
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
            InquiryKind.Vote when matter is Subject.Vacancy && read[NumberRole.Vacant] is not null => null,
            InquiryKind.Notice when matter is Subject.Unmet or Subject.Spend => null,
            _ => matter,
        };
    }

    /// <summary>The decisions that it names only to rule them out, as in "no elections are planned". "No amendment notice" denies only the notice.</summary>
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
