namespace Apparat.Studies;

/// <summary>Finds the facts that a clause is about, and compares it with each.</summary>
internal sealed class ClauseFactChecker
{
    private const int NearestShown = 4;
    private const int LongAfter = 10;

    private readonly ClaimLanguage _language;

    private readonly OfficeHolderLookup _offices;
    private readonly SideComparer _sides;

    public ClauseFactChecker(Scenario scenario, DatedRecord record, ClaimLanguage language, EssayReferenceFacts textbook)
    {
        (Record, Textbook, Period) = (record, textbook, new(scenario.Calendar.From, scenario.Calendar.Until));
        (Scenario, _language) = (scenario, language);
        var glossary = new NamedEntityIndex(record, language, textbook);
        (Lexer, People, _offices) = (new(glossary), glossary.People, new(record, Period));
        Holder = People.FirstOrDefault(p => scenario.Question is { } question && p.Title == scenario[question.Holder].Name);
        Index = new(new RecordStatementBuilder(record, language, textbook, Lexer).All());
        _sides = new(Index);
        Lexer.LearnSpellings();
    }

    public Scenario Scenario { get; }

    public DatedRecord Record { get; }

    public EssayReferenceFacts Textbook { get; }

    /// <summary>The years of the case.</summary>
    public Stretch Period { get; }

    public Lexer Lexer { get; }

    public IReadOnlyList<NamedEntity> People { get; }

    /// <summary>The person whom the case is about.</summary>
    public NamedEntity? Holder { get; }

    public StatementIndex Index { get; }

    /// <summary>Says how likely a suspicion is a real error. Training sets another.</summary>
    public ErrorNeuralNetwork Judge { get; set; } = ErrorNeuralNetwork.Shipped;

    /// <summary>The true or the false wordings as they are written, for training.</summary>
    public IEnumerable<string> Wordings(bool areTrue) => Textbook.Wordings.SelectMany(row => areTrue ? row.Says : row.Denies);

    /// <summary>The same record with only some of its wordings, for training. The first true one of each row always stays.</summary>
    /// <param name="stays">Is told whether a wording is true.</param>
    public ClauseFactChecker WithWordings(Func<bool, bool> stays)
    {
        var fewer = Textbook.Wordings.Select(row =>
            row with
            {
                Says = [.. row.Says.Where((_, at) => at == 0 || stays(true))],
                Denies = [.. row.Denies.Where(_ => stays(false))],
            }
        );
        return new(Scenario, Record, _language, Textbook with { Wordings = [.. fewer] }) { Judge = Judge };
    }

    /// <summary>What the record bears out in a clause, and what it may speak against.</summary>
    public List<ClauseFinding> Compare(TextClause clause, ClauseContext context)
    {
        var matches = StatementMatch.Of(new(clause, context, Index));
        var lookedUp = clause
            .Tokens.Where(t => t.Name is { Offices.Length: > 0 })
            .SelectMany(t => new OfficeComparer(clause, t, _offices).Compare())
            .Concat(new LifeComparer(clause, Record).Compare())
            .Concat(new EventDateComparer(clause, Index).Compare())
            .Concat(_sides.Compare(clause))
            // Who "they" are is too uncertain to blame one of them.
            .Where(f => f.Differs is not { IsOneOfSeveral: true })
            .Select(f => f.Truth == Truth.Fails && (IsOfSomebodyLater(f) || IsDatedSoElsewhere(f)) ? f with { Truth = Truth.Unknown } : f)
            .ToList();
        // Where the tables of offices have a doubt or an objection, no wording overrules them about the same words.
        bool IsSettled(IEnumerable<SentenceToken> core) => lookedUp.Exists(f => f.Truth != Truth.Holds && core.All(f.Core.Contains));
        var found = lookedUp
            .Concat(matches.Select(match => match.Agreement()).OfType<ClauseFinding>().Where(f => !IsSettled(f.Core)))
            .Select(f => Lasting(clause, f))
            .ToList();
        var agreeing = found.FindAll(f => f.Truth is Truth.Holds or Truth.Disputed);
        var suspicions = matches.SelectMany(SuspectedError.Of).Where(s => !IsSettled(s.Core) && !s.IsExplainedBy(agreeing)).ToList();
        var objections = found
            .Where(f => f.Truth is Truth.Fails or Truth.Unknown)
            .Where(f => !agreeing.Exists(other => Explains(other, f) || IsRespectively(clause, other, f) || IsOneOfThem(other, f)));
        var judged = suspicions.ConvertAll(s => Judged(s, agreeing, suspicions));
        judged.RemoveAll(f => agreeing.Exists(other => IsRespectively(clause, other, f)));
        // Only the likeliest fact about some words is held against the writer.
        var likeliest = judged.Where(f =>
            f.IsFaint || !judged.Exists(other => other.ErrorChance > f.ErrorChance && f.Core.All(other.Covers))
        );
        var faults = objections
            .Concat(likeliest)
            .Where(f => !IsQuotation(f))
            .Select(f => ErrorCertaintyThreshold.InSentence(f, context.Tokens));
        return [.. agreeing.Concat(faults).Select(f => f.OnCheckedRows())];
    }

    /// <summary>The rows that share most with a sentence, rare words counting more; if it names people, only rows that name one of them.</summary>
    public ImmutableArray<RecordedFact> Nearest(IReadOnlyList<SentenceToken> tokens)
    {
        var asked = tokens.Where(t => t.IsContent && t.Keys.Length > 0).DistinctBy(t => t.Keys[0]).ToList();
        var seats = Record
            .Holdings.Where(h => asked.Exists(t => t.Name?.Person == h.Person || t.Name?.Offices.Contains(h.Office) == true))
            .DistinctBy(h => (h.Person, h.Office))
            .SelectMany(
                h => new Tenancy(Record, h.Person, h.Office).All,
                (h, row) => (Row: row, Shared: asked.FindAll(t => t.Name?.Person == h.Person || t.Name?.Offices.Contains(h.Office) == true))
            );
        var rows = Index
            .Near(asked)
            .Select(s => (Row: s.Rows[0], Shared: asked.FindAll(a => s.Shares.ContainsKey(a.Key))))
            .Concat(seats)
            .ToList();
        var uses = rows.SelectMany(r => r.Shared).ToLookup(t => t);
        return
        [
            .. rows.Where(r =>
                    r.Shared.Count >= Math.Clamp(asked.Count, 1, 2) && (!asked.Exists(t => t.IsPerson) || r.Shared.Exists(t => t.IsPerson))
                )
                .OrderByDescending(r => r.Shared.Sum(t => 1 + (1.0 / uses[t].Count())))
                .Select(r => r.Row)
                .DistinctBy(r => r.Text)
                .Take(NearestShown),
        ];
    }

    // Long after a man's death, "he" is somebody whom the record does not know.
    private bool IsOfSomebodyLater(ClauseFinding finding) =>
        finding.Differs?.Time?.Days?.First.From is { } day
        && finding.Core.Any(t => t.IsReference && Record.Lives.Any(l => l.Person == t.Name?.Person && l.Died?.AddYears(LongAfter) < day));

    // A row's note says where books differ.
    private bool IsDatedSoElsewhere(ClauseFinding finding) =>
        finding.Differs?.Time is { IsOrder: false, Days: { } said }
        && finding
            .Rows.SelectMany(row => Lexer.Shared(row.Grounds.Note))
            .Any(t => t.Time?.Days is { } noted && noted.Word == said.Word && noted.First.Meets(said.First));

    // What somebody else said need not be true.
    private static bool IsQuotation(ClauseFinding fault) =>
        fault.Core.Any(t => t.IsQuoted)
        && fault.Core.Append(fault.Differs).All(t => t is null or { IsQuoted: true } or { IsReference: true });

    // People are expelled twice, and have two posts.
    private static bool Explains(ClauseFinding right, ClauseFinding wrong) =>
        right.Similarity >= ClauseFinding.CloseSimilarity && wrong.Core.Append(wrong.Differs).OfType<SentenceToken>().All(right.Covers);

    // If it is true of some of "them", the others may just not be meant.
    private static bool IsOneOfThem(ClauseFinding right, ClauseFinding wrong) =>
        right.Bears
        && wrong.Differs is null
        && right.Core.Any(t => t.IsOneOfSeveral)
        && wrong.Core.Any(t => t.IsOneOfSeveral && !right.Covers(t));

    // "Anna and Bert led Paris and Rome" does not say that each led both.
    private static bool IsRespectively(TextClause clause, ClauseFinding right, ClauseFinding wrong) =>
        right.Bears
        && (clause.With(GrammaticalRole.Doer).Count > 1 || clause.Link == "who")
        && clause.Tokens.Count(t => t.Name is { Offices: [_, ..] }) > 1
        && wrong.Core.Any(t => t.IsPerson && right.Core.Contains(t));

    // "For five years": it cannot have lasted longer than the record says.
    private static ClauseFinding Lasting(TextClause clause, ClauseFinding finding)
    {
        if (
            finding is not { Bears: true, Similarity: >= ClauseFinding.CloseSimilarity, Rows: [{ When: { } days }] }
            || days.Until == DateOnly.MaxValue
            || clause.Tokens.Find(t => t.Kind == TokenKind.Number && clause.Beside(t, 1)?.Lower == "years") is not { } count
        )
            return finding;
        var years = TimeComparer.Years(days);
        var isDuration =
            clause.Beside(count, -1)?.Lower is "lasted" or "spent"
            || (clause.Before(count) == "for" && finding.Core.Any(t => t.Name is { Offices: [_, ..] }));
        return !isDuration || years < 0.5 ? finding
            : count.Number > years + 1.5 ? finding with { Truth = Truth.Fails, Differs = count }
            : count.Number > years - 1.5 ? finding with { Also = [.. finding.Also, count] }
            : finding;
    }

    private ClauseFinding Judged(SuspectedError suspicion, List<ClauseFinding> rivals, List<SuspectedError> others)
    {
        var signs = suspicion.Signs(rivals, others);
        var chance = suspicion.IsPlain(rivals) ? 1 : Judge.Probability(signs);
        return new(Truth.Fails, suspicion.Match.Statement.Rows, suspicion.Core)
        {
            Differs = suspicion.Differs,
            IsLookedUp = false,
            IsClear = suspicion.IsClear,
            Signs = signs,
            ErrorChance = chance,
        };
    }
}
