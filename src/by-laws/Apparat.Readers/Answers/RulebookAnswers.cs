namespace Apparat.Readers;

/// <summary>The page as a query: each of its questions, put to a rulebook.</summary>
/// <param name="book">The rulebook.</param>
/// <param name="sentenceOf">Gives a cited sentence as the page shows it.</param>
internal sealed class RulebookAnswers(Rulebook book, Func<Excerpt, Passage> sentenceOf)
{
    // The request to a model does not ask for these, so nothing follows from a reply without them.
    private static readonly RuleQuestion[] NotRequested = [ChairSucceededBy, ChairRemovedBy, AmendmentProposedBy, AmendmentLimits];

    public PageFact To(RuleQuestion question)
    {
        var key = AnswerRows.KeyOf(question);
        var gap = book.Rows.OfType<GapRow>().FirstOrDefault(row => row.Key == key);
        var (answer, certainty) = (gap is null or { IsDraft: true } ? Find(question, key) : null)
            ?? new(
                PageAnswer.Silence,
                gap?.Certainty ?? (book.IsComplete && !NotRequested.Contains(question) ? Certainty.ReadByModel : Certainty.PleaseCheck)
            );
        return new(question, answer, certainty)
        {
            IsOfModel = book.IsReadByModel && certainty != Certainty.Confirmed,
            Passages = PassageIndex.FirstApart(answer.Passages),
        };
    }

    private Found? Find(RuleQuestion question, RuleKey key) =>
        question switch
        {
            HasMembers => Say(book.Find<BodyRow>(key.Body), row => YesIf(row.Exists))
                ?? Say(book.IsComplete ? book.Find<BodyRow>(BodyIds.Board) : null, _ => SavedAnswer.No),
            BoardSize => Say(book.Find<SizeRow>(key.Body), row => row.Least == row.Most ? $"{row.Least}" : $"{row.Least}-{row.Most}"),
            BoardTerm => Say(book.Find<TermRow>(key.Body), row => row.Months is { } months ? $"{months}" : question.OwnWord!),
            BoardTermLimit => Say(book.Find<TermLimitRow>(key.Body), row => YesIf(row.IsLimited)),
            MembersProxies => book.Find<ProxyRow>(key.Body) is { AreAllowed: { } yes } proxies ? Say(proxies, _ => YesIf(yes)) : null,
            AmendmentLimits => Say(book.Find<EntrenchmentRow>(key.Body), row => YesIf(row.IsEntrenched)),
            BoardChosenBy
                when book.StatedSeatsOf(BodyIds.Board) is { IsDraft: true, IsSure: false }
                    && WhoFills(BodyIds.Board, key.Id) is { } guess => guess with
            {
                Answer = guess.Answer with { IsOnlyQuoted = guess.Certainty < Certainty.ReadByModel },
            },
            BoardChosenBy => WhoFills(BodyIds.Board, key.Id),
            ChairChosenBy => WhoFills(BodyIds.Chair, key.Id),
            AmendmentConsent => Who(key.Id) ?? WhoAgrees(),
            AmendmentNotice => Say(GivenAt(key) ?? GivenAt(key with { Body = BodyIds.Board }) ?? DraftedNoticeOfAmendment(), row =>
                Likeliest(row).Times is [var time, ..] ? $"{time.Least.NominalDays}" : CanonicalAnswer.Silent.Text
            ),
            { Kind: AnswerKind.Who } => Who(key.Id),
            { Kind: AnswerKind.Vote } => ByWhatVote(key),
            _ => RuleAt(key) is { } row ? Show(row, key) : null,
        };

    private static string YesIf(bool holds) => holds ? SavedAnswer.Yes : SavedAnswer.No;

    private ImmutableArray<Passage> Sentences(IEnumerable<Excerpt> cited) => [.. cited.Distinct().Select(sentenceOf)];

    private RuleRow? RuleAt(RuleKey key) =>
        GivenAt(key)
        ?? (
            book.Meeting(key.Body, key.Case).Find(key.Id) is ({ Sources: [_, ..] } or { ShortAnswer: not null }) and var row
            && Answers(row!, key)
                ? row
                : null
        );

    private RuleRow? DraftedNoticeOfAmendment() =>
        book.Powers(RuleIds.Amend)
            .Select(way => book.Meeting(way.Key.Body).FindDecision(way.Way)?.Notice)
            .FirstOrDefault(notice => notice is { Id: not RuleIds.Notice });

    // The page has the rule of the annual meeting, unless a person has confirmed one for meetings in general.
    private RuleRow? GivenAt(RuleKey key) =>
        new[] { MeetingKind.Annual, MeetingKind.Special }
            .Select(kind => book.Meeting(key.Body, kind).Find(key.Id))
            .OfType<RuleRow>()
            .Where(row => row is ({ IsGiven: true } or { Sources: [_, ..] }) and { IsDraft: false, Key.Case: not MeetingKind.Special })
            .MaxBy(row => Answers(row, key) && row.IsConfirmed);

    // A question on the general meeting is answered by the conference that holds it.
    private bool Answers(Row row, RuleKey key) =>
        row.Key == key || (key.Body == BodyIds.Members && ConferenceOf(row) is not null && row.Key == key with { Body = row.Key.Body });

    private string? ConferenceOf(Row row) => book.Conference is { } conference && conference.Id == row.Key.Body ? conference.Name : null;

    private Found Show(RuleRow row, RuleKey key) =>
        new(
            (Likeliest(row) with { Key = key }).AsAnswer(Sentences(row.Sources))! with
            {
                Conference = ConferenceOf(row),
                IsOnlyQuoted = !row.Candidates.IsEmpty || (!row.IsGiven && WouldDropWords(row)),
            },
            row.Certainty
        );

    // A line of the page has room for one figure, and counts a notice in days.
    private static bool WouldDropWords(RuleRow row) =>
        row is { Part: MeetingRuleKind.Quorum, Unread: [_, ..] } || row.Times.Any(time => time.Least.Kind == DayKind.Months);

    private static RuleRow Likeliest(RuleRow row) => row.Candidates.FirstOrDefault(row);

    private Found? Say<T>(T? row, Func<T, string> spell)
        where T : Row =>
        row is null
            ? null
            : new(
                new(new(spell(row)), Sentences(row.Sources))
                {
                    Caution = row.Caution,
                    Conditions = row.Qualifiers,
                    Limits = [.. LimitsOf(row)],
                    IsOnlyQuoted = row is RuleRow { Candidates: [_, ..] },
                },
                row.Certainty
            );

    private Found? ByWhatVote(RuleKey key)
    {
        // A board whose vote the members must follow has no such power by itself.
        if (
            book.Powers(key.Id)
                .FirstOrDefault(way =>
                    Answers(way, key) && !book.LimitsOf(way).Consents.Any(consent => consent.Bodies is [BodyIds.Members])
                )
            is not { } power
        )
            return null;
        var vote = RuleAt(key with { Id = power.Way }) switch
        {
            null => Say(power, _ => SavedAnswer.Yes)! with { Certainty = Certainty.PleaseCheck },
            { IsInherited: true } => Say(power, _ => SavedAnswer.Yes)!,
            { HasFigure: false, Candidates: [] } open => Say(power, _ => open.ShortAnswer ?? "special")!,
            var majority => Show(majority, key),
        };
        return vote with { Answer = vote.Answer with { Limits = [.. LimitsOf(power)], Conference = ConferenceOf(power) } };
    }

    private Found? WhoFills(string body, string decision) =>
        book.StatedSeatsOf(body) is { IsDraft: false } seats
        && (seats.AsAnswer(Sentences(seats.Sources)) ?? WithoutClause(seats)) is { } answer
            ? new(
                answer with
                {
                    Limits = [.. FactWording.LimitsOf(seats, book)],
                },
                book.Powers(decision).Append<Row>(seats).Max(row => row.Certainty)
            )
            : Who(decision);

    // A person's correction holds even if no clause says so.
    private static PageAnswer? WithoutClause(SeatRow seats) =>
        seats.IsConfirmed && seats.Choosers.Any()
            ? RowAnswers.Naming(seats.Choosers, []) with
            {
                Seats = seats.Body == BodyIds.Board ? seats : null,
            }
            : null;

    // What follows from the rules themselves, as when a membership lapses, is nobody's power.
    private Found? Who(string decision) =>
        book.Powers(decision).Where(way => way.Key.Body != BodyIds.Automatic || decision == RuleIds.Admit).ToList() is [_, ..] ways
            ? new(
                Name(ways.Select(way => way.Key.Body), ways.SelectMany(way => way.Sources)) with
                {
                    Conditions = ways[0].Qualifiers,
                    Limits = [.. LimitsOfEach(ways)],
                },
                ways.Min(way => way.Certainty)
            )
            : null;

    private Found? WhoAgrees()
    {
        var consents = book.Powers(RuleIds.Amend)
            .SelectMany(way => way.Conditions)
            .Where(one => one.Bodies is [_, ..] and not [BodyIds.Members])
            .ToList();
        var certainty = book.Powers(RuleIds.Amend).Select(book.Find<ConsentRow>).Max(given => given?.Certainty);
        return consents is []
            ? certainty is null
                ? null
                : new(PageAnswer.Silence, certainty.Value)
            : new(
                Name(consents.SelectMany(one => one.Bodies), consents.SelectMany(one => one.Sources)) with
                {
                    Limits = [.. consents.Where(one => one.Case.Length > 0).Select(one => $"only for {one.Case}")],
                },
                certainty ?? Certainty.ReadByModel
            );
    }

    private PageAnswer Name(IEnumerable<string> bodies, IEnumerable<Excerpt> cited) =>
        RowAnswers.Naming(bodies.Select(id => new SeatChooser(book.RoleOf(id), book.Find<BodyRow>(id)?.Name ?? "")), Sentences(cited));

    private IEnumerable<string> LimitsOf(Row row) => book.LimitsOf(row).Conditions.Select(one => one.Text);

    // A limit that binds only some of the holders names them.
    private IEnumerable<string> LimitsOfEach(List<PowerRow> ways) =>
        from way in ways
        from limit in LimitsOf(way)
        group way.Key.Body by limit into bound
        let holders = Writing.List(bound.Distinct().Select(new PowerWording(book).Holder))
        select ways.TrueForAll(way => bound.Contains(way.Key.Body)) ? bound.Key : $"For {holders}: {bound.Key}";

    private sealed record Found(PageAnswer Answer, Certainty Certainty);
}
