namespace Apparat;

/// <summary>Checks the claims about a case, shipped or added by the user, against its dated record.</summary>
internal sealed class Claims
{
    /// <summary>Where a case keeps popular accounts made of claims.</summary>
    public const string AccountsFile = "record/accounts.csv";

    private readonly ClaimsResult _read;
    private readonly Lazy<Ledger> _ledger;
    private readonly Lazy<FactFinder> _finder;
    private readonly Lazy<ClaimChecker> _asker;
    private readonly Lazy<RecordSearch> _search;

    private Claims(
        string name,
        Scenario scenario,
        ClaimsResult read,
        DateOnly? asOf,
        ImmutableHashSet<string> added,
        Func<string, byte[]?> open
    )
    {
        var (record, textbook) = asOf is { } day ? (read.Record.AsOf(day), read.Textbook.AsOf(day)) : (read.Record, read.Textbook);
        (Scenario, _read, Record, Added) = (scenario, read, record, added);
        _ledger = new(() => Ledger.Of(record, read.Claims, read.Accounts));
        var tables = CaseTables.Of(CaseOutline.Of(scenario), read with { Record = record, Textbook = textbook });
        _finder = new(() => new(tables));
        _search = new(() => new(_finder.Value));
        _asker = new(() => new(_finder.Value, read.Language, Ledger, _search));
        Essays = new(tables, scenario.Question?.Text ?? scenario.Name, _finder, Material, open);

        EssayMaterial Material(CancellationToken cancel) =>
            EssayMaterial.Of(scenario, tables, new CauseRecounts(name, scenario, cancel).Of);
    }

    /// <summary>The scenario the case belongs to.</summary>
    public Scenario Scenario { get; }

    /// <summary>The record, as of the day asked for.</summary>
    public DatedRecord Record { get; }

    /// <summary>Other names for what the record speaks of.</summary>
    public ImmutableArray<(string Alias, string Name)> OtherNames => _read.Language.OtherNames;

    /// <summary>All claims, judged.</summary>
    public Ledger Ledger => _ledger.Value;

    /// <summary>The ids of the claims that the reader's own file added.</summary>
    public ImmutableHashSet<string> Added { get; }

    internal FactFinder Finder => _finder.Value;

    internal RecordSearch Search => _search.Value;

    internal EssayCase Essays { get; }

    /// <summary>What reading gave, warnings among it.</summary>
    public ReadResult Read => new(Scenario, _read.Diagnostics, _read.Lines, []);

    /// <summary>Reads and judges the claims about a case.</summary>
    /// <param name="scenario">A scenario, named as everywhere.</param>
    /// <param name="file">A claims file of the reader's own, CSV or YAML, held to the same record; null for none.</param>
    /// <param name="asOf">Hold them to what was recorded up to a day; null for the whole record.</param>
    /// <exception cref="FileNotFoundException">There is no such scenario or file.</exception>
    /// <exception cref="ScenarioException">The scenario, the record or a claims file has errors.</exception>
    public static Claims Load(string scenario, string? file = null, DateOnly? asOf = null) =>
        Load(scenario, ScenarioFile.Read(scenario), file, asOf);

    /// <summary>Loads the claims of a scenario that has been read already.</summary>
    internal static Claims Load(string scenario, ReadResult read, string? file = null, DateOnly? asOf = null)
    {
        if (!read.IsUsable)
            throw new ScenarioException(read);
        var folder =
            scenario == ScenarioFile.StandardInput
                ? Directory.GetCurrentDirectory()
                : Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!;
        var open = InputFile.Beside(folder);
        var ledger = RecordFiles.Ledgers.FirstOrDefault(f => open(f) is not null);
        List<(string Name, byte[] Bytes)> files = ledger is null ? [] : [(ledger, open(ledger)!)];
        if (file is not null)
        {
            if (!File.Exists(file))
                throw new FileNotFoundException($"There is no claims file at {file}.", file);
            files.Add((Path.GetFileName(file), InputFile.Read(file)));
        }
        var claims = ClaimReader.Read(
            Words.Lexicon,
            read.Scenario!,
            read.Root,
            files,
            ledger,
            open(AccountsFile) is null ? null : AccountsFile,
            open
        );
        if (!claims.IsUsable)
            throw new ScenarioException(new(read.Scenario, claims.Diagnostics, claims.Lines, []));
        var mine = claims.Claims.Where(c => file is not null && c.Span.File == Path.GetFileName(file)).Select(c => c.Id);
        return new(scenario, read.Scenario!, claims, asOf, [.. mine], open);
    }

    /// <summary>The record of a scenario that may have been read already.</summary>
    internal static Ledger? Of(string scenario, ReadResult? read = null) => Kept(scenario, read)?.Ledger;

    /// <summary>The claims of a case that keeps a ledger; else null.</summary>
    internal static Claims? Kept(string scenario, ReadResult? read)
    {
        if (scenario == ScenarioFile.StandardInput)
            return null;
        var open = InputFile.Beside(Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!);
        return RecordFiles.Ledgers.Any(f => open(f) is not null) ? Load(scenario, read ?? ScenarioFile.Read(scenario)) : null;
    }

    /// <summary>Simulates the popular accounts of a case as models: the mechanisms each names as they are, the others at their reference versions.</summary>
    /// <param name="scenario">A scenario, named as everywhere.</param>
    /// <param name="seed">Seed of all chance.</param>
    /// <param name="runs">Runs of each.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Receives progress.</param>
    /// <param name="cancel">When cancelled, the answer uses the finished runs and says so.</param>
    /// <exception cref="ArgumentException">There are no popular accounts, or its model has no question.</exception>
    public static Task<PopularAnswer> Play(
        string scenario,
        ulong seed,
        int runs,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    ) =>
        Explain.Answer(
            Popular(scenario, seed, runs)
                ?? throw new ArgumentException($"{scenario} has no popular accounts ({AccountsFile}), or its model has no question."),
            new EnsembleSet(),
            runner ?? new LocalRunner(),
            progress,
            cancel
        );

    /// <summary>The popular accounts before anything is simulated; null if there are none that could be.</summary>
    internal static PopularAccounts? Popular(string scenario, ulong seed, int runs)
    {
        if (Of(scenario) is not { Accounts: { IsEmpty: false } accounts })
            return null;
        // All switch the mechanisms of one model: that of the first.
        var of = accounts[0].Account.Of;
        var model = ScenarioFile.Load(
            of.Length == 0 ? scenario : Path.Combine(Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!, of)
        );
        return model.Question is null
            ? null
            : new PopularAccounts(
                model,
                accounts.Where(a => a.Account.Of == of).Select(a => (a, ScenarioFile.Change(model, a.Off, []))),
                seed,
                runs
            );
    }

    /// <summary>The events, votes and undisputed acts of the record, the earliest first.</summary>
    public IEnumerable<RecordedFact> InOrderOfTime() => Chronology.Of(Record);

    /// <summary>A small commented claims file to start from.</summary>
    public static string Sample() => Starter.Text("Starters/claims.yaml");

    /// <summary>
    /// Judges an assertion by the record. A question or a statement in other words gets the rows that bear on it, and no verdict.
    /// </summary>
    public Answer Ask(string line) => AskInTurn([line])[0];

    /// <summary>Answers lines that follow one another, so that "he" may be somebody from the line before.</summary>
    internal ImmutableArray<Answer> AskInTurn(IEnumerable<string> lines) => _asker.Value.Ask(lines.Select(l => PlainText.Of(l).Trim()));

    /// <summary>What the record gives for a lesson on some cards.</summary>
    /// <exception cref="ArgumentException">A card names a claim that the ledger lacks.</exception>
    internal LessonMaterial ForLesson(ImmutableArray<Card> cards)
    {
        var rows = _read.Textbook.Lesson.ToLookup(row => row.Part);
        return new(Cards.ClaimsOf(cards, Ledger))
        {
            Extracts = [.. rows[LessonPart.Extract].Select(r => new SourceExtract(r.About, r.Text, r.Credit, r.Question, r.Answer))],
            Wordings =
            [
                .. rows[LessonPart.Statement]
                    .Concat(rows[LessonPart.Evidence])
                    .Select(r => new ClassWording(r.About, r.Text, r.Answer, r.Credit)),
            ],
            ModelParagraphs = [.. rows[LessonPart.Paragraph].Select(r => r.Text)],
            Causes = [.. _read.Textbook.Causes.Select(cause => cause.Name)],
        };
    }
}
