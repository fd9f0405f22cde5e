using Apparat.Importing;

namespace Apparat.Reviewing.Page;

/// <summary>Finds the sentences of a person's saved answers in this version of a document, and tells which answers have lapsed.</summary>
internal sealed class SavedAnswerReader(ImportedDocument document, SavedAnswers all, PassageIndex passages, RoleNames names)
{
    private const int MostNamed = 3;
    private const string AskForBody = ". Begin its name with members, board, annual, special, regular or adjourned.";

    /// <summary>Begins a mark that says which of several equal sentences was quoted.</summary>
    private const char Place = '@';

    /// <summary>Says that a formula was confirmed. The answer then only points to one of its figures.</summary>
    public const string MarkOfFormula = "@formula";

    private readonly AnswerDetailReader _details = new(document.Reading.Bodies, names);

    /// <summary>Gives null where no sentence can be new, so that nobody needs to read the text.</summary>
    public required Func<RivalSentences?> FindRivals { get; init; }

    /// <summary>Whom a name in a row of seats stands for.</summary>
    public required Func<string, SeatChooser> ChooserCalled { get; init; }

    /// <summary>The bodies that a row may name: the three of the page, and those of a reply.</summary>
    public RowContext Context =>
        field ??= new([
            .. AnswerRoles.Named.Select(role => new SeatChooser(role, names.Of(role))),
            new(BodyIds.Automatic, BodyIds.Automatic),
            .. OtherBodies.Where(body => !BodyIds.IsMain(body.Id)).Select(body => new SeatChooser(body.Role, body.Name) { Id = body.Id }),
        ])
        {
            OtherBody = ChooserCalled,
            Title = document.Document.Title,
        };

    /// <summary>Those that a reply has.</summary>
    public IEnumerable<BodyRow> OtherBodies { get; init; } = [];

    /// <summary>The answers that no longer hold, a sentence each.</summary>
    public List<string> Notices { get; } = [];

    private RivalSentences? Rivals => field ??= FindRivals();

    /// <summary>A mark of all sentences together.</summary>
    private string MarkOfDocument =>
        field ??= PassageIndex.MarkOf(ImportedDocument.Digest(string.Concat(document.Sentences.Select(s => s.Key))));

    /// <summary>The yes or no to each weak point that still holds, with the sentences that were shown.</summary>
    public Dictionary<string, (bool IsYes, ImmutableArray<Passage> Shown)> ReadVerdicts() =>
        (
            from verdict in all.Verdicts
            let shown = Placed(verdict.Key, verdict.Value)
            where shown is not null
            select (verdict.Key, (verdict.Value.Answer == SavedAnswer.Yes, shown.Value))
        ).ToDictionary();

    /// <summary>What to save of an answer, so that a later version of the document shows whether it still holds.</summary>
    public SavedAnswer ToSave(string id, string answer, ImmutableArray<Passage> sentences) =>
        new(answer, [.. sentences.Select(p => p.Quote)])
        {
            Seen =
                !sentences.IsEmpty ? [.. MarksOf(sentences).Union(sentences.Where(passages.IsRepeated).Select(PlaceOf))]
                : RuleQuestion.Find(id) is null ? [MarkOfDocument]
                : [.. Rivals?.CloseTo(id).Distinct() ?? []],
            Sentences = passages.Marks,
        };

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
            Notices.Add(SayUnused($"{stray.Key}", AskForBody));
            saved.Remove(stray);
        }
        rows.AddRange(added);
        foreach (var fact in saved.Where(row => row is not RuleRow))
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
                    Notices.Add(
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
        from body in row switch
        {
            SeatRow seats => seats.Choosers.Concat(seats.Groups.Select(some => some.Consent).OfType<SeatChooser>()),
            DecidersRow deciders => deciders.Bodies,
            ConsentRow consent => consent.Bodies,
            _ => [],
        }
        select new BodyRow(body.Id, body.Name)
        {
            Role = body.Role,
            Sources = row.Sources,
            Certainty = row.Certainty,
        };

    private static string SayUnused(string name, string reason) => $"The saved rule “{name}” is not used{reason}";

    private Row? ReadRow(string name, SavedAnswer saved)
    {
        if (RuleKey.Parse(name) is not { } key)
        {
            Notices.Add(
                name.StartsWith(AnswersFormatUpgrader.Withdrawn, StringComparison.Ordinal)
                    ? SayUnused(
                        name[AnswersFormatUpgrader.Withdrawn.Length..],
                        ", since you took its answer back. Confirm it again, or delete it."
                    )
                    : SayUnused(name, AskForBody)
            );
            return null;
        }
        if (RuleNames.MistypedAs(key.Id) is { } meant)
        {
            Notices.Add(SayUnused(name, $". Did you mean “{key with { Id = meant }}”? Correct its name in the file."));
            return null;
        }
        var read = RowGrammar.Read(key, saved.Answer, Context);
        if (read.Value is not { } row)
        {
            Notices.Add(
                SayUnused(
                    name,
                    $": Apparat cannot count by “{read.Unread}”. Put a further condition after “provided”, or confirm the rule again."
                )
            );
            return null;
        }
        // Only the marks of its version can tell which sentences on its question are new.
        var id = saved is { Sentences: not null, Quotes: [_, ..] } ? key.Question?.Id : null;
        return Placed(id ?? name, saved) is { } sources ? row with { Sources = sources.Excerpts() } : null;
    }

    public ImmutableDictionary<string, PageAnswer> Given(ImmutableSortedDictionary<string, SavedAnswer> answers)
    {
        var given = ImmutableDictionary.CreateBuilder<string, PageAnswer>();
        foreach (var question in RuleQuestion.All)
        {
            if (
                answers.TryGetValue(question.Id, out var saved)
                && ByLaws.Questions.CanonicalAnswer.Parse(question, saved.Answer) is { } value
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

    // The sentences of a saved answer in this version; null if they have changed, or if a new one bears on the question.
    private ImmutableArray<Passage>? Placed(string id, SavedAnswer saved)
    {
        // The same words quoted twice stand for two places.
        var places = saved
            .Quotes.Select(
                (quote, index) =>
                    passages
                        .Find(quote)
                        .OrderBy(found => !WasSeen(PlaceOf(found[0])))
                        .ThenBy(found => !MarksOf(found).All(WasSeen))
                        .ThenByDescending(found => MarksOf(found).Count(WasSeen))
                        .ThenBy(found => Rivals?.CloseTo(id).Contains(passages.MarkOf(found[0])) != true)
                        .Take(1 + saved.Quotes.Take(index).Count(earlier => PassageIndex.Letters(earlier) == PassageIndex.Letters(quote)))
                        .LastOrDefault()
            )
            .ToList();
        ImmutableArray<Passage> sentences = [.. places.Where(found => !found.IsDefault).SelectMany(found => found).Distinct()];
        var problem = places.Exists(found => found.IsDefault) ? "its quotation is not in the document" : WhyLapsed(id, saved, sentences);
        if (problem is null)
            return sentences;
        Notices.Add($"The saved answer to {Named(id)} no longer counts: {problem}. Please check it again.");
        return null;

        bool WasSeen(string mark) => saved.Seen?.Contains(mark) == true;
    }

    // Null if a saved answer still holds on these sentences.
    private string? WhyLapsed(string id, SavedAnswer saved, ImmutableArray<Passage> sentences)
    {
        if (saved.Seen is { } seen && !sentences.IsEmpty && HasChanged(sentences, [.. seen.Where(mark => mark[0] != Place)]))
            return $"{sentences[0].Citation} has changed";
        var isWeakPoint = RuleQuestion.Find(id) is null;
        // A weak point that quotes nothing rests on the whole document.
        if (isWeakPoint && saved is { Seen: { } marks, Quotes: [] } && !marks.Contains(MarkOfDocument))
            return "the document has changed";
        // A weak point that is there stays there, whatever is added.
        if (isWeakPoint && saved.Answer != SavedAnswer.No)
            return null;
        return Rivals?.New(id, saved, sentences) is { } rival
            ? $"{rival.Citation} {(saved.Sentences is null ? "may say otherwise" : "is new or has changed")} (“{rival.Quote}”)"
            : null;
    }

    // A clause that is only cut in two, by its writer or by a better reading of its layout, has not changed. One that lost a proviso to another place has.
    private bool HasChanged(ImmutableArray<Passage> sentences, string[] seen) =>
        MarksOf(sentences).Except(seen).Any()
        || seen.Except(sentences.SelectMany(passage => passages.MarksAround(passage, seen.Contains))).Any();

    // Those of an answer that is asked again need no second notice.
    public IEnumerable<string> OnNewSentences(IEnumerable<PageFact> reopened)
    {
        if ((all.Confirmed.IsEmpty && all.Verdicts.IsEmpty && all.Rules.IsEmpty) || Rivals is null)
            yield break;
        var unseen = Rivals
            .Unseen()
            .ExceptBy(reopened.SelectMany(fact => fact.Passages).Select(p => p.Id), p => p.Id)
            .Where(p => !Notices.Exists(notice => notice.Contains(p.Quote, StringComparison.Ordinal)))
            .ToList();
        var named = unseen.Take(MostNamed).Select(p => $"{p.Citation} (“{p.Quote}”)");
        if (unseen.Count > 0)
            yield return $"New since your last answer: {string.Join("; ", named)}{(unseen.Count > MostNamed ? $" and {unseen.Count - MostNamed} more" : "")}. "
                + "If that changes an answer, correct it. Confirming any answer ends this notice.";
    }

    private string Named(string id) =>
        RuleQuestion.Find(id) is { } question ? $"“{new PageWording(names).Ask(question)}”"
        : all.Rules.ContainsKey(id) ? $"“{id}”"
        : $"the question on {id.Split(':')[^1]} ({id.Split(':')[0]})";

    private IEnumerable<string> MarksOf(IEnumerable<Passage> sentences) => sentences.SelectMany(passages.MarksOfClause);

    private static string PlaceOf(Passage passage) => Place + PassageIndex.MarkOf(passage.Key);
}
