using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>The sentences that may answer a question of <c>control</c>. One that does not speak of the matter is worse than none.</summary>
internal sealed partial class SentencesToRead(DocumentRules document)
{
    // It looks at the words as written, since tokens leave out "further".
    [GeneratedRegex(
        @"\b(increas|rais|enlarg|vary|chang|fix|determin)\w* (\w+ ){1,2}(number|size)\b|\b(number|size)\b.{1,80}\b(increased|raised|changed)\b"
            + @"|\b(additional|further|extra) (director|trustee|governor|seat|(board|committee) member)|\benlarge",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        Timeout.Infinite
    )]
    private static partial Regex ExtraSeats { get; }

    private PassageIndex Passages => field ??= new(document.Source);

    public ImmutableArray<Excerpt> OnExtraSeats() =>
        Passages.With(words => words is [var first, ..] && ExtraSeats.IsMatch(first.Source)).Excerpts();

    /// <summary>A sentence beside the likely one may decide the matter, so the question quotes its whole section.</summary>
    public ControlQuestion WithSection(ControlQuestion question)
    {
        if (question.Clauses is not [var likely, ..] || Passages.WithId(likely.Id) is null)
            return question;
        var section = Passages.SectionOf(likely).Excerpts();
        return section.Length > 1
            ? question with
            {
                Clauses = [.. section.UnionBy(question.Clauses, one => one.Id)],
                Likely = likely.Id,
            }
            : question;
    }

    // The likeliest sentence for each line of the page comes before the second of any.
    public IEnumerable<Excerpt> For(RuleKey key)
    {
        if (key.Id == "meets")
            return Passages
                .With(words =>
                    words.Has("meeting")
                    && words.Has("member", "membership", "general")
                    && words.Has("annual", "annually", "monthly", "quarterly", "regular")
                    && words.Has("held", "hold")
                )
                .Excerpts();
        var (questions, topics) = MatterOf(key);
        return from question in questions
            let fact = document.Page[question]
            from one in fact.Passages.Index()
            where (topics is [] && fact.Answer.Passages.Contains(one.Item)) || topics.Any(topic => topic.IsIn(one.Item.Quote))
            orderby one.Index
            select one.Item.Excerpt;
    }

    private static (RuleQuestion[] Questions, ByLawTopic[] Topics) MatterOf(RuleKey key) =>
        (key.Id, key.Body) switch
        {
            ("size" or RuleIds.Add, BodyIds.Board or BodyIds.Members) => ([BoardSize], []),
            (RuleIds.Seats or "method", BodyIds.Board) => ([BoardChosenBy], [ByLawTopic.Election]),
            (RuleIds.Seats, BodyIds.Chair) => ([ChairChosenBy], [ByLawTopic.Election]),
            (RuleIds.Term, BodyIds.Board) => ([BoardTerm], [ByLawTopic.Term]),
            (RuleIds.Amend, _) => ([MembersAmend, BoardAmends], [ByLawTopic.AnyChange]),
            (RuleIds.Remove, _) => ([MembersRemove, BoardRemoves], [ByLawTopic.Removal]),
            (RuleIds.Vacancy, _) => ([VacancyFilledBy], [ByLawTopic.Vacancy, ByLawTopic.Departure]),
            (RuleIds.Nominate, _) => ([NominatedBy], [ByLawTopic.Nomination]),
            (RuleIds.Admit, _) => ([AdmittedBy, HasMembers], [ByLawTopic.OpenDoor, ByLawTopic.Joining, ByLawTopic.Applicants]),
            (RuleIds.Wait, _) => ([AdmittedBy, HasMembers], [ByLawTopic.Waiting]),
            (RuleIds.Expel, _) => ([ExpelledBy], [ByLawTopic.Expulsion, ByLawTopic.EndOfMembership]),
            (RuleIds.Appeal, _) => ([AppealTo], [ByLawTopic.Appeal]),
            (RuleIds.Call or RuleIds.Request, _) => ([MembersCallMeeting], [ByLawTopic.Calling, ByLawTopic.Requisition]),
            (RuleIds.Quorum, var body) => ([body == BodyIds.Members ? MembersQuorum : BoardQuorum], [ByLawTopic.Quorum]),
            (RuleIds.Notice, _) => ([NoticeDays], []),
            _ => ([], []),
        };
}
