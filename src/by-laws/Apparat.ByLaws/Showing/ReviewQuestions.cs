using static Apparat.Sentences.RuleQuestion;

namespace Apparat.ByLaws;

/// <summary>Names the rows that a review lacks, and asks for them by the menus of <c>control</c>.</summary>
internal sealed class ReviewQuestions(ScenarioDraft draft, ByLawReview review, CancellationToken cancel = default)
{
    private readonly RulesPage _page = draft.Page;

    /// <summary>The ids of the lines of the page and the keys of the weak points that are open, the worst first.</summary>
    public IEnumerable<string> Ids =>
        Foundations
            .Union(review.Gravest.Where(point => point.Check.Length > 0).Select(point => point.Key))
            .Union(OpenPoints.SelectMany(point => point.TurnsOn.DefaultIfEmpty(point.Key)));

    private IEnumerable<WeakPoint> OpenPoints => review.Questions.OrderByDescending(point => point.Severity);

    // A mistake in these may hide a weak point, so they are open even if none turns on them.
    private IEnumerable<string> Foundations =>
        [
            .. review.Seats is { Question: [_, ..] } ? [RuleIds.Seats] : Array.Empty<string>(),
            .. _page.Facts.Where(fact => fact.Dispute is not null || IsNeededToJudge(fact)).Select(fact => fact.Id),
        ];

    /// <summary>Who is who, and then what could change an error or a warning.</summary>
    public IEnumerable<ControlQuestion> Ask() =>
        AskWhoIsWho()
            .Concat(Foundations.SelectMany(AskForRow))
            .Concat(OpenPoints.Where(point => point.Severity > Severity.Note).SelectMany(AskAbout))
            .DistinctBy(question => question.Id);

    private static ControlChoice AsRead(string reading, ImmutableArray<string> ids) => new($"As it was read: {reading}", ids);

    private static ControlQuestion AskForVerdict(WeakPoint point) =>
        new(
            point.Key,
            point.Question,
            [.. point.ClausesToRead.Select(clause => new Excerpt(clause.Id, clause.Citation, clause.Text))],
            [
                new("Yes, this is a weak point", [$"{point.Key}={SavedAnswer.Yes}"]),
                new("No, the rules do not allow this", [$"{point.Key}={SavedAnswer.No}"]),
            ]
        );

    private bool IsNeededToJudge(PageFact fact) =>
        !_page.CanBeJudged && RulesPage.Basics.Contains(fact.Question) && fact.Certainty != Certainty.Confirmed;

    // The first choice settles all names at once. Any other leads on to the next name.
    private IEnumerable<ControlQuestion> AskWhoIsWho()
    {
        if (_page is not { NamesCertainty: Certainty.PleaseCheck, OpenRoles: [var role, ..] })
            yield break;
        var allAsRead = AsRead(new PageWording(_page).SayWhoIsWho(_page.HasMembers), _page.OpenRoles);
        var names = _page.NameChoices[role].Select(name => new ControlChoice(name, [$"{role}={name}"]));
        yield return new(role, PageWording.QuestionOn(role), [], [allAsRead, .. names]) { Example = _page.Names.Of(role) };
    }

    private IEnumerable<ControlQuestion> AskAbout(WeakPoint point) =>
        point.TurnsOn.SelectMany(AskForRow).DefaultIfEmpty(AskForVerdict(point));

    private IEnumerable<ControlQuestion> AskForRow(string id)
    {
        var fact = id == RuleIds.Seats ? _page[BoardChosenBy] : _page[id];
        var isKnown = id != RuleIds.Seats && !IsNeededToJudge(fact) && fact.Certainty is Certainty.Sure or Certainty.Confirmed;
        if (isKnown || RowBehind(fact) is not { } row || IsSaved(row.Key))
            return [];

        var question = DocumentControl.AskFor(row, draft.Reading, cancel);
        var isOffered =
            !fact.Answer.Value.IsSilent && row.Topic is not (RowTopic.Deciders or RowTopic.Seats or RowTopic.Term or RowTopic.Consent);
        var reading = id == RuleIds.Seats ? review.Seats!.Words : new PageWording(_page).Say(fact.Question, fact.Answer);
        return
        [
            question with
            {
                Clauses = [.. question.Clauses.UnionBy(fact.Dispute?.Passages.Excerpts() ?? [], clause => clause.Id)],
                Choices = isOffered
                    ? question.Choices
                    : question.Choices.Insert(
                        0,
                        AsRead(reading, [fact.Answer.Value.IsSilent && id != RuleIds.Seats ? $"{id}={CanonicalAnswer.Silent.Text}" : id])
                    ),
            },
        ];
    }

    private bool IsSaved(RuleKey key) => draft.Choices.Answers.Rules.ContainsKey($"{key}");

    // Null if no menu asks for it.
    private MissingRow? RowBehind(PageFact fact)
    {
        var key = AnswerRows.KeyOf(fact.Question);
        var hasKnownDecider = !fact.Answer.Value.IsSilent && IsSaved(DecidersRow.KeyOf(key.Id));
        return fact.Question switch
        {
            BoardSize => new(key, RowTopic.Size),
            BoardTerm => new(key, RowTopic.Term),
            BoardChosenBy => new(new(BodyIds.Board, RuleIds.Seats), RowTopic.Seats),
            ChairChosenBy => new(new(BodyIds.Chair, RuleIds.Seats), RowTopic.Seats),
            MembersQuorum or BoardQuorum => new(key, RowTopic.Quorum),
            MembersCallMeeting => new(key, RowTopic.Request),
            NoticeDays => new(key, RowTopic.Notice),
            AmendmentConsent => new(new ConsentRow(BodyIds.Members, RuleIds.Amend, []).Key, RowTopic.Consent, RuleIds.Amend),
            { Kind: AnswerKind.Vote } when hasKnownDecider => new(key, RowTopic.Majority, key.Id),
            { Kind: AnswerKind.Vote } or NominatedBy or VacancyFilledBy or AdmittedBy or ExpelledBy or AppealTo => new(
                DecidersRow.KeyOf(key.Id),
                RowTopic.Deciders,
                key.Id
            ),
            _ => null,
        };
    }
}
