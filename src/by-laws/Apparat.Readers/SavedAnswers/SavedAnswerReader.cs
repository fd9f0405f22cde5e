namespace Apparat.Readers;

/// <summary>Turns a person's saved answers into rows and answers of the page, and names those that cannot be used.</summary>
internal sealed class SavedAnswerReader(ImportedDocument document, SavedAnswers all, PassageIndex passages, RoleNames names)
{
    private const string AskForBody = ". Begin its name with members, board, annual, special, regular or adjourned.";

    /// <summary>Says that a formula was confirmed. The answer then only points to one of its figures.</summary>
    public const string MarkOfFormula = "@formula";

    private readonly AnswerDetailReader _details = new(document.Reading.Bodies, names);

    private readonly List<string> _unused = [];

    public SavedVersions Versions => field ??= new(document, all, passages, SentencesOn);

    /// <summary>The likely sentences for the id of a question. They tell which is meant where a quotation stands twice.</summary>
    public Func<string, IEnumerable<Passage>> SentencesOn { get; init; } = _ => [];

    /// <summary>The bodies that a row may name: the three of the page, those of the reading, and those that a person named.</summary>
    public RowContext Context =>
        field ??= new([
            .. AnswerRoles.Named.Select(role => new SeatChooser(role, names.Of(role))),
            new(BodyIds.Automatic, BodyIds.Automatic),
            .. OtherBodies
                .Concat(NamedBodies)
                .Where(body => !BodyIds.IsMain(body.Id))
                .Select(body => new SeatChooser(body.Role, body.Name) { Id = body.Id }),
        ])
        {
            OtherBody = ChooserCalled,
            Title = document.Document.Title,
        };

    private Dictionary<string, string> SavedNames => field ??= all.BodyNames();

    private IEnumerable<BodyRow> NamedBodies =>
        SavedNames
            .Where(named => IdNow(named.Key) == named.Key && !BodyIds.IsMain(named.Key) && OtherBodies.All(body => body.Id != named.Key))
            .Select(named => new BodyRow(named.Key, named.Value) { Role = BodyIds.Committee, Certainty = Certainty.Confirmed });

    /// <summary>Those that the reading has.</summary>
    public IEnumerable<BodyRow> OtherBodies { get; init; } = [];

    /// <summary>What has changed in the document, and which answers cannot be used.</summary>
    public IEnumerable<string> Notices => Versions.Change is { } change ? _unused.Prepend($"{change}") : _unused;

    /// <summary>The yes or no to each weak point, with the sentences that were shown. No point is dismissed in a version that nobody has seen.</summary>
    public Dictionary<string, (bool IsYes, ImmutableArray<Passage> Shown)> ReadVerdicts() =>
        (
            from verdict in all.Verdicts
            where verdict.Value.Answer == SavedAnswer.Yes || !Versions.IsOutdated(verdict.Value)
            let shown = Placed(verdict.Key, verdict.Value)
            where shown is not null
            select (verdict.Key, (verdict.Value.Answer == SavedAnswer.Yes, shown.Value))
        ).ToDictionary();

    // The rows, and the answers to the page with those that the rows give. Of a row and an answer that disagree, neither counts.
    public (ImmutableArray<Row> Rows, ImmutableDictionary<string, PageAnswer> Answers) ReadConfirmed()
    {
        var (rows, answers) = (new List<Row>(), Given(all.Confirmed));
        var saved = all.Rules.Select(entry => ReadRow(entry.Key, entry.Value)).OfType<Row>().ToList();
        var added = saved
            .SelectMany(BodiesIn)
            .DistinctBy(body => body.Id)
            .ExceptBy(Context.Bodies.Select(body => body.Id), body => body.Id)
            .ToList();
        var bodies = Context.Bodies.Select(body => body.Id).Concat(added.Select(body => body.Id)).ToList();
        foreach (var stray in saved.FindAll(row => !bodies.Contains(row.Key.Body)))
        {
            _unused.Add(SayUnused($"{stray.Key}", AskForBody));
            saved.Remove(stray);
        }
        rows.AddRange(added.Concat(NamedBodies));
        foreach (var fact in saved.Where(row => row is not (RuleRow or NameRow)))
        {
            if (fact is SeatRow { Body: BodyIds.Board } seats && seats.AsAnswer(passages.Of(seats.Sources)) is { } chosenBy)
                answers = answers.SetItem(BoardChosenBy.Id, chosenBy);
            else
                rows.AddRange(fact is DecidersRow deciders ? deciders.AsPowers(bodies.Except([BodyIds.Automatic])) : [fact]);
        }
        foreach (var row in saved.OfType<RuleRow>())
        {
            if (row.Key.Question is { Id: var id } && row.AsAnswer(passages.Of(row.Sources)) is { } own)
            {
                if (answers.TryGetValue(id, out var other) && Disagree(other, own))
                {
                    _unused.Add(
                        $"Two saved answers disagree: “{id}” is {other.Value}, and “{row.Key}” is {row.Words}{(other.Value == own.Value ? " by another clause" : "")}. Neither counts until you confirm the right one."
                    );
                    answers = answers.Remove(id);
                    continue;
                }
                answers = answers.SetItem(
                    id,
                    own with
                    {
                        Conditions = [.. own.Passages.Take(1).SelectMany(p => AnswerDetailReader.FindConditions(p.Tokens))],
                    }
                );
            }
            rows.Add(row);
        }
        return ([.. rows], answers);

        static bool Disagree(PageAnswer one, PageAnswer other) =>
            one.Value != other.Value || (!one.Passages.IsEmpty && !other.Passages.IsEmpty && !one.Passages.Intersect(other.Passages).Any());
    }

    // A person may name a body that no reading has.
    private static IEnumerable<BodyRow> BodiesIn(Row row) =>
        from body in NamedIn(row)
        select new BodyRow(body.Id, body.Name)
        {
            Role = body.Role,
            Sources = row.Sources,
            Certainty = row.Certainty,
        };

    private static IEnumerable<SeatChooser> NamedIn(Row row) =>
        row switch
        {
            SeatRow seats => seats.Choosers.Concat(seats.Groups.Select(some => some.Consent).OfType<SeatChooser>()),
            DecidersRow deciders => deciders.Bodies,
            ConsentRow consent => consent.Bodies,
            BodyRow or NameRow or SizeRow or TermRow or TermLimitRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => [],
            RuleRow or WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow => [],
            PowerRow or FreeRow or ScopeRow or OccasionRow or RepeatRow or WithinRow or EntrenchmentRow => [],
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => [],
        };

    // With a further word it is somebody else, as the Parish Committee is not the Committee. Nor is a congress the members.
    private SeatChooser ChooserCalled(string words)
    {
        var role = new TermReader(document.Reading.Bodies, names).Read(ParsedText.Of(words).Tokens) switch
        {
            _ when BodyRegister.NameOf(words)?.Head.Is(WordClass.Assembly | WordClass.Delegate) == true => AnswerRoles.Committee,
            _ when BodyRegister.NameOf(words) is { IsPlural: false } name && name.Head.Is(WordClass.Outsider) => AnswerRoles.Outside,
            [{ Role: { } only }] => only,
            [.., { IsOffice: true }] => AnswerRoles.Officer,
            [.., { Role: AnswerRoles.Board or AnswerRoles.Committee }] => AnswerRoles.Committee,
            _ => AnswerRoles.Outside,
        };
        return new(role, BodyIds.IsMain(role) ? names.Of(role) : words);
    }

    // A later reading may know a body under another id.
    private string IdNow(string id) =>
        AnswerRoles
            .Named.Select(role => new BodyRow(role, names.Of(role)))
            .Concat(OtherBodies)
            .FirstOrDefault(body => body.Name.Equals(SavedNames.GetValueOrDefault(id), StringComparison.OrdinalIgnoreCase))
            ?.Id
        ?? id;

    private RuleKey KeyNow(RuleKey key)
    {
        var ids =
            from body in SavedNames.Keys
            from decision in RuleIds.OnBodies
            from kind in RowKind.OfDecisions
            where key.Id == $"{RuleIds.On(decision, body)}-{kind.Name}"
            select $"{RuleIds.On(decision, IdNow(body))}-{kind.Name}";
        return key with { Body = IdNow(key.Body), Id = ids.FirstOrDefault(key.Id) };
    }

    private static string SayUnused(string name, string reason) => $"The saved rule “{name}” is not used{reason}";

    private Row? ReadRow(string name, SavedAnswer saved)
    {
        if (RuleKey.Parse(name) is not { } key)
        {
            _unused.Add(
                name.StartsWith(SavedAnswer.Withdrawn, StringComparison.Ordinal)
                    ? SayUnused(name[SavedAnswer.Withdrawn.Length..], ", since you took its answer back. Confirm it again, or delete it.")
                    : SayUnused(name, AskForBody)
            );
            return null;
        }
        if (RuleNames.MistypedAs(key.Id) is { } meant)
        {
            _unused.Add(SayUnused(name, $". Did you mean “{key with { Id = meant }}”? Correct its name in the file."));
            return null;
        }
        var read = RowGrammar.Read(KeyNow(key), saved.Answer, Context);
        if (read.Value is not { } row)
        {
            _unused.Add(
                SayUnused(
                    name,
                    $": Apparat cannot count by “{read.Unread}”. Put a further condition after “provided”, or confirm the rule again."
                )
            );
            return null;
        }
        return Placed(name, saved) is { } sources ? row with { Sources = sources.Excerpts() } : null;
    }

    public ImmutableDictionary<string, PageAnswer> Given(ImmutableSortedDictionary<string, SavedAnswer> answers)
    {
        var given = ImmutableDictionary.CreateBuilder<string, PageAnswer>();
        foreach (var question in RuleQuestion.All)
        {
            if (
                answers.TryGetValue(question.Id, out var saved)
                && CanonicalAnswer.Parse(question, saved.Answer) is { } value
                && Placed(question.Id, saved) is { } sentences
            )
                given[question.Id] = _details.AddTo(
                    question,
                    new(value, value.IsSilent ? [] : sentences),
                    isGiven: saved.Seen?.Contains(MarkOfFormula) != true
                );
        }
        return given.ToImmutable();
    }

    private ImmutableArray<Passage>? Placed(string id, SavedAnswer saved)
    {
        if (Versions.HasLapsed(id, saved))
        {
            _unused.Add($"The saved answer to {Named(id)} no longer counts, since the rules on it have changed. Please check it again.");
            return null;
        }
        var sentences = Versions.Find(saved);
        if (sentences is null)
            _unused.Add($"The saved answer to {Named(id)} no longer counts: its quotation is not in the document. Please check it again.");
        return sentences;
    }

    private string Named(string id) =>
        RuleQuestion.Find(id) is { } question ? $"“{question.TextWith(names)}”"
        : all.Rules.ContainsKey(id) && RuleKey.Parse(id) is { } key ? $"“{KeyWording.Of(key, NameOf)}” (--confirm \"{id}\")"
        : all.Verdicts.GetValueOrDefault(id)?.Quotes is [var quote, ..] ? $"the question on “{QuantityWording.Opening(quote)}”"
        : "a question on a weak point";

    private string NameOf(string body) => Context.Bodies.FirstOrDefault(one => one.Id == body)?.Name ?? body.Replace('-', ' ');
}
