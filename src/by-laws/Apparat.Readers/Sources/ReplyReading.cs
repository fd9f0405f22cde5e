namespace Apparat.Readers;

/// <summary>The rows of a model's saved reply, with the sentences that it may have passed over.</summary>
internal sealed class ReplyReading : IRuleSource
{
    private readonly ImportedDocument _document;
    private readonly ImportChoices _choices;
    private readonly CancellationToken _cancel;
    private readonly SavedAnswers _saved;
    private readonly PassageIndex _passages;
    private readonly ParsedModelRulebook _reply;
    private readonly RoleNames _names;
    private readonly SavedAnswerReader _answers;
    private readonly PassedOverSentences _passedOver;

    // Only a document that may have changed since is read again, to find the new sentences that bear on a row.
    public ReplyReading(ImportedDocument document, ImportChoices choices, CancellationToken cancel)
    {
        var saved = choices.Answers;
        (_choices, _cancel) = (choices, cancel);
        (_document, _saved, _passages) = (document, saved, new(document));
        _reply = new(saved.Reading!, _passages);
        _names = AnswerRoles.NamesBy(role => saved.Names.GetValueOrDefault(role) ?? NameAsRead(role));
        _passedOver = new(_reply.IsOfThisVersion ? _reply.Saved.PassedOver : PassedOverSentences.Find(document, _reply, cancel), _passages);
        _answers = new(document, saved, _passages, _names) { OtherBodies = _reply.Rows.OfType<BodyRow>() };
        Given = new(_answers, saved);
    }

    private GivenAnswers Given { get; }

    public ImmutableArray<Body> Bodies => new RulebookBodies(Read().ToPage(_passages).Rulebook, _names, [], []).All();

    public RuleReading Read()
    {
        var (answers, verdicts) = (Given.Confirmed, Given.Verdicts);
        ImmutableArray<string> open = [.. AnswerRoles.Named.Where(role => !_saved.Names.ContainsKey(role))];
        ImmutableArray<Row> read =
        [
            .. _passedOver
                .AddRivalsTo(_reply.Rows)
                .Select(row => row is BodyRow body && _saved.Names.TryGetValue(body.Id, out var name) ? body with { Name = name } : row),
            .. ExpulsionPassedOver(),
        ];
        var reading = new RuleReading(
            new(_saved.Title ?? DocumentTitle.WithOwner(_document), _names, open.IsEmpty ? Certainty.Confirmed : Certainty.ReadByModel, [])
            {
                OpenRoles = open,
                NameChoices = AnswerRoles.Named.ToImmutableDictionary(
                    role => role,
                    role => new[] { _names.Of(role), NameAsRead(role) }.Distinct().ToImmutableArray()
                ),
                Verdicts = verdicts.ToImmutableDictionary(verdict => verdict.Key, verdict => verdict.Value.IsYes),
                Reply = _reply,
                Saved = _answers,
                Loopholes = [.. LoopholeScorer.All.Select(AsJudged)],
                Notices = [.. _answers.Notices, .. OnFormulas(answers)],
            },
            read,
            [.. Given.Rows, .. RowsOf(answers, Certainty.Confirmed)],
            WithPassedOver
        );
        reading = _choices.Sentences.IsEmpty ? reading : WithChosenReadings(reading);
        return Given.Suggested.IsEmpty && verdicts.Count == 0 ? reading : WithFurtherAnswers(reading);

        PageLoophole AsJudged(Loophole kind) =>
            verdicts.GetValueOrDefault(LoopholeKey.Of(kind)) is { IsYes: true, Shown: [_, ..] shown }
                ? new(new(kind, [], 1, LoopholeReading.Slight), shown) { IsConfirmed = true }
                : new(new(kind, [], 0, LoopholeReading.Slight), []);
    }

    // Where the leaders admit the members, an expulsion that the reply has left out may close a circle.
    private IEnumerable<Row> ExpulsionPassedOver()
    {
        var isOpen = _reply.Rows.All(row => row.Id != RuleIds.Expel);
        var isGated = _reply.Rows.Any(row => row is PowerRow { Id: RuleIds.Admit, Key.Body: not (BodyIds.Members or BodyIds.Automatic) });
        if (isOpen && isGated && _passedOver.AnswerTo(ExpelledBy) is { Passages: [_, ..] sentences })
            yield return new UnreadRow(BodyIds.Members, LinkKind.Admits) { Decision = RuleIds.Expel, Sources = sentences.Excerpts() };
    }

    private IEnumerable<string> OnFormulas(ImmutableDictionary<string, PageAnswer> answers) =>
        from question in RuleQuestion.All
        where question.Kind == AnswerKind.Amount && answers.GetValueOrDefault(question.Id) is { Count: null, Value.IsSilent: false }
        select $"Your answer to “{question.TextWith(_names)}” is a formula, so counts follow the model's reading. Confirm the number that it comes to.";

    // In an import, a person may have read a sentence otherwise than the model, or set it aside.
    private RuleReading WithChosenReadings(RuleReading reading)
    {
        var aside = _document
            .Sentences.Where(one => _choices.Sentences.TryGetValue(one.Key, out var rules) && rules.IsEmpty)
            .Select(one => one.Id)
            .ToHashSet();
        reading = reading with
        {
            Rows = reading.Rows.RemoveAll(row => row is not BodyRow and { Sources: [var deciding, ..] } && aside.Contains(deciding.Id)),
        };
        var page = reading.ToPage(_passages);
        var bodies = new RulebookBodies(page.Rulebook, _names, _choices.Sizes, []);
        var draft = new UsableDraft(_document.WithoutRules(bodies.All()), _choices, bodies.All());
        var claims = new ScenarioToPage(draft.Scenario.Charter, bodies.Names);
        var corrections =
            from chosen in draft.Rules
            where ChosenQuorums.KindOf(chosen.Rule) is null
            from claim in claims.Of(chosen.Rule)
            let fact = page[claim.Question]
            where fact.Certainty != Certainty.Confirmed && !claims.Agree(claim, fact.Question, fact.Answer)
            let value = CanonicalAnswer.Parse(fact.Question, claim.Answer)
            let sentence = _passages.WithId(chosen.Sentence.Source.Id)
            where value is not null && sentence is not null
            select (fact.Id, Answer: new PageAnswer(value.Value, [sentence]));
        return reading with
        {
            Confirmed =
            [
                .. new ChosenQuorums(draft, claims, reading.Rows).All(_passages),
                .. reading.Confirmed,
                .. RowsOf(corrections.DistinctBy(one => one.Id).ToDictionary(), Certainty.Confirmed),
            ],
        };
    }

    // A questionnaire fills what the reply leaves open. A yes to a weak point confirms the sentence that it was asked about.
    private RuleReading WithFurtherAnswers(RuleReading reading)
    {
        var page = reading.ToPage(_passages);
        var suggested = Given.Suggested.Where(one => page[one.Key].Answer.Value.IsSilent && !one.Value.Value.IsSilent).ToDictionary();
        var borneOut = UserVerdictApplier
            .ApplyTo(page, _saved, Given.Verdicts)
            .Facts.Where(fact => fact.IsCorrected && page[fact.Question].Certainty != Certainty.Confirmed && !fact.Answer.Value.IsSilent)
            .ToDictionary(fact => fact.Id, fact => fact.Answer);
        return reading with
        {
            Rows = reading.Rows.AddRange(RowsOf(suggested, Certainty.ReadByModel)),
            Confirmed = reading.Confirmed.AddRange(RowsOf(borneOut, Certainty.Confirmed)),
        };
    }

    private PageFact WithPassedOver(PageFact fact) =>
        fact.Certainty != Certainty.Confirmed
        && _passedOver.AnswerTo(fact.Question) is { } other
        && (fact.Answer.Value.IsSilent || (!_reply.IsOfThisVersion && other.Value != fact.Answer.Value))
            ? fact with
            {
                Dispute = other,
                Certainty = Certainty.PleaseCheck,
                Passages = [.. fact.Passages.Union(other.Passages)],
            }
            : fact;

    private IEnumerable<Row> RowsOf(IReadOnlyDictionary<string, PageAnswer> answers, Certainty certainty) =>
        new AnswerRows(_names, _reply.Rows).Of(answers, certainty);

    // "General Meeting" names an occasion. An "Area Council" is the voters themselves.
    private string NameAsRead(string role) =>
        role == BodyIds.Members && _reply.NameOf(role).Contains("meeting", StringComparison.OrdinalIgnoreCase)
            ? "Members"
            : _reply.NameOf(role);
}
