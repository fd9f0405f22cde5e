using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>
/// Looks for the smallest amendments of a charter that cure a finding: every single change of every kind known, then every two together, and
/// so on. The charter as amended is linted again each time.
/// </summary>
internal static class RemedySearch
{
    public const int MostRemedies = 24;
    public const int MostFindings = 12;

    private const int MostTrials = 20_000;
    private static readonly ImmutableHashSet<string> Compared = ["loop_gain", "capture_cost"];
    private static readonly ImmutableHashSet<string> GainOnly = ["loop_gain"];

    // A trial takes as long as the charter is long, so a budget counts the holds that the trials of one search read.
    private const int UsualBudget = 150_000;
    private const int BudgetForNamedFinding = 2_000_000;

    public static AmendReport Report(
        Scenario scenario,
        string? finding,
        AmendGoal goal,
        int most = 2,
        int mostFindings = MostFindings,
        Action<AmendAnswer>? onAnswer = null,
        CancellationToken cancel = default
    )
    {
        var charter = new UnamendedBaseline(scenario, finding is null ? UsualBudget : BudgetForNamedFinding, cancel);
        var wanted = charter
            .Result.Findings.Where(f =>
                finding is null
                    ? f.Severity >= Severity.Warning
                    : string.Equals(f.Rule.Id, finding, StringComparison.OrdinalIgnoreCase) || f.Fingerprint == finding
            )
            .Where(f => !goal.Allows(f))
            .ToList();
        var chosen = Gravest(wanted, mostFindings);
        var answers = new List<AmendAnswer>();
        try
        {
            foreach (var one in chosen)
            {
                answers.Add(Against(charter, one, goal, most));
                onAnswer?.Invoke(answers[^1]);
            }
        }
        catch (OperationCanceledException) when (answers.Count > 0)
        {
            // What is finished is told.
        }
        var answered = answers.Select(a => a.Finding).ToHashSet<Finding>(ReferenceEqualityComparer.Instance);
        return new AmendReport([.. answers], [.. wanted.Where(f => !answered.Contains(f))]);
    }

    // Of every rule the gravest finding, then the next of each, in the order in which they were found.
    private static List<Finding> Gravest(List<Finding> findings, int most) =>
        findings.Count <= most
            ? findings
            :
            [
                .. findings
                    .Select((finding, place) => (finding, place))
                    .GroupBy(f => f.finding.Rule)
                    .SelectMany(g => g.OrderByDescending(f => f.finding.Severity).Select((f, nth) => (f.finding, f.place, nth)))
                    .OrderBy(f => f.nth)
                    .ThenByDescending(f => f.finding.Severity)
                    .ThenBy(f => f.place)
                    .Take(most)
                    .OrderBy(f => f.place)
                    .Select(f => f.finding),
            ];

    private static AmendAnswer Against(UnamendedBaseline charter, Finding finding, AmendGoal goal, int most)
    {
        var draft = new RemedyContext(charter.Scenario, charter.Context, finding);
        // One more than can be tried shows that the search is cut short.
        ImmutableArray<Candidate> candidates =
        [
            .. charter
                .Readable(RemedyProposer.All.SelectMany(r => r.ChangesToTry(draft)).Distinct())
                .Where(c => !charter.MakesControlEasier(c.Change))
                .Take(charter.TrialsAllowed + 1),
        ];
        // A cure after which one seat still gives control is the last resort.
        var preferred = candidates.RemoveAll(c => charter.LeavesControlWithOneSeat(c.Change));
        var answer = Among(preferred, charter, finding, goal, most);
        if (answer.Remedies.IsEmpty && preferred.Length < candidates.Length)
        {
            var lastResort = Among(candidates, charter, finding, goal, most);
            answer = lastResort with { IsCutShort = answer.IsCutShort || lastResort.IsCutShort };
        }
        return candidates.Length > charter.TrialsAllowed ? answer with { Tried = 0, IsCutShort = true } : answer;
    }

    private static AmendAnswer Among(
        ImmutableArray<Candidate> candidates,
        UnamendedBaseline charter,
        Finding finding,
        AmendGoal goal,
        int most
    )
    {
        int[] inOrder = [.. Enumerable.Range(0, candidates.Length)];
        var byPromise = new Lazy<int[]>(() => [.. inOrder.OrderBy(i => charter.LeftOf(finding, candidates[i].Change))]);
        var (found, tried, isCutShort) = SmallestSets.Find(
            size => size == 1 ? inOrder : byPromise.Value,
            (a, b) => candidates[a].Touches == candidates[b].Touches,
            set =>
            {
                charter.Cancel.ThrowIfCancellationRequested();
                return Cures(Applied(charter.Scenario, set.Select(i => candidates[i].Change)), finding, goal, charter.Contexts);
            },
            Math.Min(most, candidates.Length),
            charter.TrialsAllowed
        );
        var remedies = found.Select(set =>
            Remedied(charter, finding, Numbered(charter.Scenario, set.Select(i => (candidates[i].Text, candidates[i].Change))))
        );
        return new AmendAnswer(
            finding,
            goal,
            [
                .. remedies
                    .OrderBy(r => r.New.Count(f => f.Severity >= Severity.Warning))
                    .ThenBy(r => r.Price.Weight)
                    .ThenBy(r => r.Price.Lost.Length)
                    .ThenBy(r => r.New.Length)
                    .Take(MostRemedies),
            ],
            [.. candidates.Select(c => c.Text)],
            tried,
            isCutShort
        );
    }

    /// <summary>True if a charter has no finding of the rule about any of the same organs but such as the goal allows.</summary>
    internal static bool Cures(Scenario amended, Finding finding, AmendGoal goal, LintContextFactory contexts)
    {
        var sketch = contexts.Sketch(amended, goal.Measures);
        return Same(finding.Rule.Check(sketch), finding).All(goal.Allows);
    }

    private static string? Replaced(LintContext charter, string provision) =>
        charter.ProvisionOf(provision).Alternatives is [var first, ..] ? $"{provision}: {first.Name}" : null;

    private static IEnumerable<Finding> Same(IEnumerable<Finding> findings, Finding finding) =>
        findings.Where(f => f.Rule == finding.Rule && f.Organs.Any(finding.Organs.Contains));

    // Clauses put in are counted from 1 in each amendment, whatever else was tried.
    private static ImmutableArray<string> Numbered(Scenario scenario, IEnumerable<(string Text, Amendment Change)> changes)
    {
        var taken = scenario.Charter.Clauses.Select(c => c.Id.Text).ToHashSet();
        var next = 1;
        return [.. changes.Select(c => c.Change is InsertClause insert ? $"insert {FreeNumber()}: {insert.Text}" : c.Text)];

        string FreeNumber()
        {
            while (!taken.Add($"A{next}"))
                next++;
            return $"A{next}";
        }
    }

    // Two changes of one sentence do not go together.
    private static string Touches(Amendment change) =>
        change switch
        {
            Strike strike => Charter.SentenceOf(strike.Provisions[0]),
            Redraft redraft => redraft.Sentence,
            _ => ((InsertClause)change).Clause.Text,
        };

    /// <summary>The clauses that some changes strike from or reword.</summary>
    internal static HashSet<ClauseId> Touched(LintContext charter, IEnumerable<Amendment> changes) =>
        [
            .. changes
                .Where(c => c is not InsertClause)
                .Select(Touches)
                .SelectMany(name => charter.Rules.Where(r => r.Name == name))
                .Select(r => r.Clause.Id),
        ];

    private static Scenario Applied(Scenario scenario, IEnumerable<Amendment> changes) => changes.Aggregate(scenario, (s, c) => c.Apply(s));

    private static Remedy Remedied(UnamendedBaseline charter, Finding finding, ImmutableArray<string> texts)
    {
        ImmutableArray<Amendment> changes = [.. charter.Readable(texts).Select(c => c.Change)];
        var amended = Applied(charter.Scenario, changes);
        // Of the findings only those that are told are worked out in full.
        var context = charter.Contexts.Sketch(amended, Compared);
        var after = CharterLinter.Lint(context);
        var price = PowerDifference.Of(charter.Context, context);
        var left = Same(after.Findings, finding).ToList();
        var fresh = after.Findings.Where(f => !charter.Had.Contains((f.Rule, f.Message))).ToList();
        var whole = new Lazy<LintContext>(() => charter.ContextOf(amended));
        var told = left.Concat(fresh)
            .Select(f => f.Rule)
            .Distinct()
            .SelectMany(r => r.Check(whole.Value))
            .DistinctBy(f => (f.Rule, f.Message))
            .ToDictionary(f => (f.Rule, f.Message));
        var has = after.Findings.Select(f => (f.Rule, f.Message)).ToHashSet();
        return new Remedy(
            texts,
            price,
            [.. changes.OfType<Strike>().SelectMany(s => s.Provisions).Select(p => Replaced(charter.Context, p)).OfType<string>()],
            [.. left.Select(f => told[(f.Rule, f.Message)])],
            [.. fresh.Select(f => told[(f.Rule, f.Message)])],
            [.. charter.Result.Findings.Where(f => !has.Contains((f.Rule, f.Message)))],
            charter.Measures,
            after.Measures,
            AmendmentPassage.Of(charter.Context, Touched(charter.Context, changes), price.Losers)
        );
    }

    private sealed record Candidate(string Text, Amendment Change, string Touches);

    // A charter that amendments are tried on, with what they are all held against.
    private sealed class UnamendedBaseline
    {
        private readonly AmendmentReader _reader;

        public UnamendedBaseline(Scenario scenario, int budget, CancellationToken cancel)
        {
            (Scenario, Cancel) = (scenario, cancel);
            Contexts = new LintContextFactory(scenario);
            _reader = new AmendmentReader(scenario, ActiveLexicon.Of(scenario), new Diagnostics());
            Context = ContextOf(scenario);
            Result = CharterLinter.Lint(Context);
            Measures = Result.Measures;
            TrialsAllowed = Math.Min(MostTrials, budget / (1 + Context.Graph.Edges.Length));
            Had = [.. Result.Findings.Select(f => (f.Rule, f.Message))];
        }

        public Scenario Scenario { get; }

        public CancellationToken Cancel { get; }

        public LintContextFactory Contexts { get; }

        public LintContext Context { get; }

        public LintResult Result { get; }

        public ImmutableSortedDictionary<string, double> Measures { get; }

        // A finding is the same if it says the same, whatever clause it now rests on.
        public HashSet<(LintRule, string)> Had { get; }

        public int TrialsAllowed { get; }

        public LintContext ContextOf(Scenario amended) => Contexts.Of(amended, Cancel);

        /// <summary>How much of a finding remains after one change.</summary>
        public (int Organs, double LoopGain) LeftOf(Finding finding, Amendment change)
        {
            Cancel.ThrowIfCancellationRequested();
            var left = Same(finding.Rule.Check(Contexts.Sketch(change.Apply(Scenario), GainOnly)), finding).ToList();
            return (left.Sum(f => f.Organs.Length), left.Sum(f => f.Measures.GetValueOrDefault("loop_gain")));
        }

        public bool MakesControlEasier(Amendment change) => change is Strike strike && SeatsForControlAfter(strike) < Result.Cost.Size;

        // To strike the election of a board can leave its chair as the only seat that matters.
        public bool LeavesControlWithOneSeat(Amendment change) =>
            change is Strike strike
            && SeatsForControlAfter(strike) == 1
            && Context.Rules.Any(r => strike.Provisions.Contains(r.Name) && ChoosesItself(r.Rule));

        private int? SeatsForControlAfter(Strike strike) => Context.CostOfControl(strike.Provisions.ToHashSet()).Size;

        private static bool ChoosesItself(Rule rule) =>
            rule is SelectionRule { Electors: { } electors } choice && choice.Fills.Contains(electors);

        // A candidate stands for what is read of its words, as it will be when somebody gives them to another command.
        public IEnumerable<Candidate> Readable(IEnumerable<string> texts) =>
            texts
                .Select(text => _reader.Read(text) is { } change ? new Candidate(text, change, Touches(change)) : null)
                .OfType<Candidate>();
    }
}
