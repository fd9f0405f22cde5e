namespace Apparat.Readers;

/// <summary>
/// The rows that Apparat finds in English by-laws by itself. Each reader proposes, the <see cref="RowArbiter"/> decides, and the exact
/// figures and their limits are then read in the sentences that won.
/// </summary>
internal sealed class BuiltInReader : IRuleSource
{
    private readonly ImportedDocument _document;
    private readonly ImportChoices _choices;
    private readonly CancellationToken _cancel;
    private readonly PassageIndex _passages;
    private readonly AnswerDetailReader _details;
    private readonly LearnedReader _learned;
    private readonly BodyRowReader _bodies;
    private readonly TenureRowReader _tenure;
    private readonly ChainReader _chain;
    private readonly ConsentReader _consents;
    private readonly IWitness[] _witnesses;
    private readonly GivenAnswers _given;
    private readonly RulesPage _head;

    public BuiltInReader(ImportedDocument document, ImportChoices choices, CancellationToken cancel)
    {
        (_document, _choices, _cancel) = (document.WithBuiltInReading(cancel), choices, cancel);
        var head = new PageHead(_document, choices.Answers, cancel);
        var (names, scopes) = (head.Reading.Names, _document.ReadBodies(head.Reading.Names, cancel));
        (_passages, _details) = (new(_document), new(_document.Reading.Bodies, names));
        var naming = new RowNames(scopes.Register.Linked, names, index => _passages[index].Excerpt);
        var statements = new StatementReader(
            scopes.Register,
            naming,
            _passages,
            isAllRead: !_document.Links.FindUnread(cancel).DoubtsChoosers
        );
        _learned = new(_document, head.Reading, _passages);
        _bodies = new(_document, scopes, _passages);
        _tenure = new(_document, scopes, naming, _passages, cancel);
        _chain = new(_document, scopes.Register, naming, _passages, cancel);
        _consents = new(scopes.Register, _passages);
        _given = new(
            new(_document, choices.Answers, _passages, names)
            {
                OtherBodies = KnownBodies,
                SentencesOn = id => RuleQuestion.Find(id) is { } question ? _learned.On(question)[0].Answer.Passages : [],
            },
            choices.Answers
        );
        _witnesses =
        [
            _bodies,
            _tenure,
            _chain,
            statements,
            _consents,
            new MembersRightsFilter(scopes.Register, _passages, _learned),
            new MisreadFigureFilter(_passages, _details, _document, _learned),
            new WordingReader(_passages, _details, names, _document.Document.Title, _given.HasMembers),
        ];
        _head = head.Write(_given, _passages, statements.ChecksOnOffices) with { Clauses = _chain.Clauses, LikelyOn = _learned.LikelyOn };
    }

    public ImmutableArray<Body> Bodies => field.IsDefault ? field = FindBodies() : field;

    /// <summary>The rules that the frames have read, as far as a scenario takes them.</summary>
    public UsableDraft Frames => field ??= new(_document, _choices, Bodies) { SkipsDefaults = true };

    private IEnumerable<BodyRow> KnownBodies => _chain.Bodies.UnionBy(_bodies.Bodies, body => body.Id);

    private AnswerRows Answers => field ??= new(_head.Names, [.. KnownBodies]);

    // A frame is read as a rule of a scenario, so it needs the bodies that the other readers have found.
    private RulesPage BeforeFrames => field ??= PageOf(new(_learned, _witnesses));

    public RuleReading Read()
    {
        var frames = new FrameReader(Frames, new RulebookBodies(new([], []), _head.Names, [], Bodies).Names, _passages, _details);
        var arbiter = new RowArbiter(_learned, [.. _witnesses, frames]);
        var page = NoSurerThanNames(PageOf(arbiter));
        var confirmed = frames.Chosen(BeforeFrames).SetItems(_given.Confirmed.Select(WithSentence));
        var text = new RuleIndex(_document, PointedTo(page, confirmed), _cancel);
        var (ofMeetings, deferred) = MeetingRowReader.Read(text);
        List<Row> answered =
        [
            new BodyRow(BodyIds.Board, page.Names.Board),
            new BodyRow(BodyIds.Chair, page.Names.Chair),
            .. arbiter.RowsOf(page, Answers).Where(row => row is not ProxyRow),
            .. frames.Rows,
            .. ofMeetings.Select(row => row is RuleRow rule ? AsAnswered(rule, text) : row),
        ];
        var decided = RowArbiter.Unite(
            RowArbiter
                .WithChain(answered, [.. _chain.Rows(text.Page[BoardChosenBy])])
                .Select(row => row is PowerRow ? WithItsBody(row, text) : row),
            _bodies.Read().DistinctBy(row => row.Key)
        );
        var plain = new PlainLineChecker(text);
        var sized = _tenure
            .AddTo(decided)
            .ConvertAll(row =>
                row is SizeRow { Certainty: Certainty.PleaseCheck } size && plain.StandsAlone(size)
                    ? size with
                    {
                        Certainty = Certainty.Sure,
                    }
                    : row
            );
        var read = _bodies.WithTheirBodies(
            sized.FindAll(row => row is not SizeRow { Certainty: Certainty.PleaseCheck } size || PlainLineChecker.HasItsNumbers(size))
        );
        var own = RuleQuestion
            .All.Where(question => confirmed.ContainsKey(question.Id))
            .SelectMany(question => Answers.WithoutFigures(question, confirmed[question.Id], Certainty.Confirmed));
        var limits = new LimitReader(
            sentence => _passages.SectionOf(sentence).Excerpts(),
            sentence => (Frames[sentence.Id].Rules.Select(Frames.Parse).OfType<Rule>(), !Frames[sentence.Id].LeftOut.IsEmpty),
            sentence => Frames[sentence.Id].IsChosen,
            page.Names
        );
        var lone = new LoneSentenceReader(text, new([.. read.OfType<BodyRow>()], []));
        return new(
            page with
            {
                Loopholes = [.. page.Loopholes.Select(one => limits.AddTo(one, read))],
            },
            [.. WithLimits(read).Select(lone.AddTo).Select(row => row with { IsDraft = true })],
            [
                .. frames.ChosenBeside(read),
                .. _given
                    .Rows.Where(row => row is not PowerRow)
                    .Concat(WithLimits([.. _given.Rows.OfType<PowerRow>(), .. own]))
                    .Select(_chain.WithOwnSentences)
                    .Select(row => WithItsBody(row, text))
                    .Select(lone.AddTo),
            ],
            line =>
                plain.AddTo(
                    line is { Question: BoardSize, Answer.Value.IsSilent: true, IsGiven: false }
                        ? page[BoardSize]
                        : page[line.Question].ShownAs(line),
                    read
                )
        )
        {
            Deferred = deferred,
        };

        IEnumerable<Row> WithLimits(List<Row> rows) => limits.AddTo(rows).Select(row => _consents.AddTo(row, page));
    }

    private RulesPage PageOf(RowArbiter arbiter) =>
        _given.AddTo(_head with { Facts = [.. RuleQuestion.All.Select(question => arbiter[question])] });

    private ImmutableArray<Body> FindBodies()
    {
        var rows =
            from fact in PointedTo(BeforeFrames, _given.Confirmed).Facts
            where !fact.Answer.Value.IsSilent
            from row in Answers.Of(fact.Question, fact.Answer, fact.Certainty)
            select row with
            {
                IsDraft = true,
                Chance = fact.Trust == Trust.Sure ? 1 : Row.UsualChance,
            };
        return new RulebookBodies(new([.. rows], []), _head.Names, [], _document.Reading.Bodies).All();
    }

    // If the voters are called by a guessed name that none of their clauses has, those clauses may be about somebody else.
    private static RulesPage NoSurerThanNames(RulesPage answers)
    {
        var own = answers.Facts.RemoveAll(fact =>
            fact.IsGiven || fact.Answer.Value.IsSilent || !fact.Question.IsAbout(AnswerRoles.Members)
        );
        var isGuessed = answers.NamesCertainty == Certainty.PleaseCheck && answers.OpenRoles.Contains(AnswerRoles.Members);
        return isGuessed && !own.Any(fact => fact.Answer.Names(answers.Names.Members.TrimEnd('s')) || fact.Answer.Names("member"))
            ? own.Aggregate(answers, (page, fact) => page.With(fact with { Certainty = Certainty.PleaseCheck, Trust = Trust.Guess }))
            : answers;
    }

    // An answer whose quotation is not found takes the sentence in which the reader finds the same.
    private KeyValuePair<string, PageAnswer> WithSentence(KeyValuePair<string, PageAnswer> given) =>
        given.Value.Passages.IsEmpty && BeforeFrames[given.Key].Answer is var read && read.Value == given.Value.Value
            ? new(given.Key, given.Value with { Passages = read.Passages })
            : given;

    // Where a person has named a sentence, that is the one in which to read the exact figure and what stands beside it.
    private static RulesPage PointedTo(RulesPage answers, ImmutableDictionary<string, PageAnswer> confirmed) =>
        confirmed.Aggregate(answers, (page, one) => page.With(new(page[one.Key].Question, one.Value, Certainty.Confirmed)));

    // The page and saved answers put the rules of a general meeting under the members. Their sentence shows if they are a conference's.
    private static Row WithItsBody(Row row, RuleIndex text)
    {
        if (
            row is not ({ Key.Body: BodyIds.Members } and (RuleRow or PowerRow { Id: RuleIds.Amend or RuleIds.Remove or RuleIds.Dissolve }))
        )
            return row;
        var key = row.Key with { Body = text.GeneralMeetingIn(text.Of(row).FirstOrDefault()) };
        return key == row.Key ? row
            : row is RuleRow rule
                ? rule with
                {
                    Key = key,
                    Readings = [.. rule.Readings.Select(one => one with { CountsDelegates = true })],
                }
            : row with { Key = key };
    }

    // A figure is as sure as the answer that led to it.
    private static RuleRow AsAnswered(RuleRow row, RuleIndex text)
    {
        var (answers, key) = (text.Page, row.Key.Body == text.Conference ? row.Key with { Body = BodyIds.Members } : row.Key);
        if (
            key.Question is not { } question
            || answers[question] is not { Answer.Value.IsSilent: false } fact
            || text.BodyOf(fact) != row.Key.Body
        )
            return row;
        return row with
        {
            Certainty = fact.Certainty,
            Chance = Math.Min(fact.Chances.Exactly, RowArbiter.AlmostSure),
            Qualifiers = fact.Answer.Conditions,
            ShortAnswer = row.HasFigure ? null : fact.Answer.Value.Text,
            DraftNotice = row.Id == RuleIds.Amend ? NoticeOfAmendment(row, answers[AmendmentNotice]) : row.DraftNotice,
        };
    }

    private static RuleRow? NoticeOfAmendment(RuleRow majority, PageFact fact)
    {
        if (fact.Answer.Period is not { } period)
            return majority.DraftNotice;
        var notice = majority.DraftNotice
            ?? new(majority.Key with { Id = RuleIds.NoticeOf(majority.Id) }, MeetingRuleKind.Deadline)
            {
                IsDraft = true,
                Times = [new(period, null)],
                Sources = fact.Answer.Passages.Excerpts(),
            };
        return notice.Times[0].Least.NominalDays == period.NominalDays ? notice with { Certainty = fact.Certainty } : notice;
    }
}
