namespace Apparat.Studies;

/// <summary>
/// Finds the interpretation that fits best. It simulates the full model, each interpretation and each of their changes alone, then scores
/// the interpretations on the record.
/// </summary>
internal sealed class RivalAccounts : IStudy<AccountsAnswer>
{
    private readonly Scenario _model;
    private readonly ImmutableArray<Account> _accounts;
    private readonly RecordedRow? _record;
    private readonly Question _question;
    private readonly Outcome _headline;
    private readonly EnsemblePlan _whole;
    private readonly ImmutableArray<EnsemblePlan> _plans;
    private readonly ImmutableArray<ImmutableArray<EnsemblePlan>> _switches;
    private readonly ImmutableArray<(string Name, EnsemblePlan Plan)> _forms;

    /// <summary>The accounts of one run.</summary>
    /// <param name="model">The full model, of which the accounts are edits; it must ask a question.</param>
    /// <param name="record">What its record settles; null if it has none.</param>
    /// <param name="forms">Other forms of the same history to stand beside the full model, by name.</param>
    /// <param name="runs">Runs of each account.</param>
    /// <param name="switchRuns">Runs of each switch alone.</param>
    /// <exception cref="ArgumentException">The model asks nothing.</exception>
    public RivalAccounts(
        Scenario model,
        ImmutableArray<Account> accounts,
        RecordedRow? record,
        IEnumerable<(string Name, Scenario Scenario, Amendment? Change)> forms,
        ulong seed,
        int runs,
        int switchRuns
    )
    {
        _question = model.Question ?? throw new ArgumentException("The scenario has no question.", nameof(model));
        _headline = model.Outcomes.First(o => o.Name == _question.Headline);
        (_model, _accounts, _record) = (model, accounts, record);
        var headline = Watched.Only(_headline.Name);
        _whole = Plan(model, null, runs, headline.WithDraws);
        _plans = [.. accounts.Select(a => Plan(model, a.Change, runs, headline.And(Settled()).WithDraws))];
        _switches = [.. accounts.Select(a => a.Switches.Select(s => Plan(model, s.Change, switchRuns, headline)).ToImmutableArray())];
        _forms = [.. forms.Select(f => (f.Name, Plan(f.Scenario, f.Change, runs, headline.WithDraws)))];

        EnsemblePlan Plan(Scenario scenario, Amendment? change, int n, Watched watched) =>
            EnsemblePlan.Of(scenario, change, seed, n) with
            {
                Watched = watched,
            };
    }

    // What accounts are scored on: outcomes that the record settles of anybody, and measures, which are always kept.
    private Watched Settled()
    {
        var people = _model.Cast.Contenders.Select(c => _model[c]).ToArray();
        return Watched.Only(_model.Outcomes.Where(o => people.Any(p => Has(ColumnName.FirstOf(o, p)))).Select(o => o.Name));

        bool Has(string column) => _record?.Has(column) ?? false;
    }

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) =>
        soFar.Missing([_whole, .. _forms.Select(f => f.Plan), .. _plans, .. _switches.SelectMany(s => s)]);

    public AccountsAnswer Read(EnsembleSet ensembles)
    {
        var said = Statement.Of(_headline, _model[_question.Holder], _model);
        var whole = ensembles.Rows(_whole);
        var rows = _plans.Select(ensembles.Rows).ToArray();
        var scored = _record is null || rows.Length == 0 || rows.Any(r => r.Count < 2) ? null : Score(rows, _record);
        return new()
        {
            Scenario = _model,
            Headline = said.Text,
            Sentence = said.Sentence,
            Model = Predictive("the full model", _model, whole),
            Forms = [.. _forms.Select(f => Predictive(f.Name, f.Plan.Scenario, ensembles.Rows(f.Plan)))],
            Accounts =
            [
                .. _accounts.Select(
                    (a, i) =>
                        new AccountFit(
                            a,
                            Predictive(a.Title, _model, rows[i]),
                            Difference.Of(said, rows[i], whole),
                            [
                                .. a
                                    .Switches.Select(
                                        (s, k) =>
                                            new SwitchEffect(
                                                s,
                                                Difference.Of(said, ensembles.Rows(_switches[i][k]), whole),
                                                Passport($"{a.Id}: {s.Sentence}", _switches[i][k])
                                            )
                                    )
                                    .OrderByDescending(e => e.Change.Change.IsDefined ? Math.Abs(e.Change.Change.Value) : -1),
                            ],
                            scored?.Scores[i],
                            Passport($"{a.Id} {a.Title}", _plans[i])
                        )
                ),
            ],
            Observables = scored?.Observables ?? [],
            Confusion = scored?.Confusion,
            Best = scored?.Best ?? -1,
            Runs = rows.Length == 0 ? whole.Count : rows.Min(r => r.Count),
            Seed = _whole.Seed,
            IsComplete = Needs(ensembles).Count == 0,
        };

        Passport Passport(string name, EnsemblePlan account) => Studies.Passport.Of(name, said.Sentence, account, _whole, ensembles);
    }

    private PriorPredictive Predictive(string name, Scenario scenario, Rows rows)
    {
        var headline = scenario.Outcomes.First(o => o.Name == _headline.Name);
        var holder = scenario.Cast.People.First(p => p.Name == _model[_question.Holder].Name);
        var truth = Statement.Of(headline, holder).In(rows);
        return new(
            name,
            Share(truth),
            Share(Statement.OfSomeone(headline, scenario).In(rows)),
            rows.Count == 0
                ? null
                : scenario
                    .Parameters.Where(p => rows.Has(ColumnName.Of(p)))
                    .Select(p => Pull(p.Name, rows[ColumnName.Of(p)], truth))
                    .OfType<PriorPull>()
                    .MaxBy(p => Math.Abs(p.Difference.Value))
        );

        static Estimate Share(double[] truth) => Proportion.Wilson(truth.LongCount(v => v > 0.5), truth.Length);
    }

    // P(main outcome) in the runs with the higher half of the draws less that in the others; nothing for a parameter that is fixed.
    private static PriorPull? Pull(string parameter, double[] drawn, double[] truth)
    {
        if (drawn.Length < 4)
            return null;
        var middle = drawn.Order().ElementAt(drawn.Length / 2);
        var high = truth.Where((_, i) => drawn[i] >= middle).ToArray();
        var low = truth.Where((_, i) => drawn[i] < middle).ToArray();
        if (low.Length == 0 || high.Length == 0)
            return null;
        var (p, q) = (high.Average(), low.Average());
        var error = Math.Sqrt((p * (1 - p) / high.Length) + (q * (1 - q) / low.Length));
        // Where nothing scatters, the smaller half tells how little was seen.
        return new(parameter, Estimate.OfProportions(p - q, error, Math.Min(low.Length, high.Length)) with { Runs = drawn.Length });
    }

    private sealed record AccountScores(
        ImmutableArray<ObservedUnder> Observables,
        ImmutableArray<Estimate?> Scores,
        ConfusionMatrix Confusion,
        int Best
    );

    // Nothing where the record settles nothing in which runs differ.
    private AccountScores? Score(Rows[] rows, RecordedRow record)
    {
        var observables = Observable.All(_model, record, rows);
        if (observables.IsEmpty)
            return null;
        var kinds = rows.Select(r => observables.Select(o => o.In(r)).ToArray()).ToArray();
        var recorded = observables.Select(o => o.On(record)).ToArray();
        var all = rows.Select((r, i) => new AccountScore(observables, kinds[i], [.. Enumerable.Range(0, r.Count)])).ToArray();
        var scores = all.Select(s => (Estimate?)s.Estimate(o => recorded[o])).ToImmutableArray();
        return new(
            [
                .. observables.Select(
                    (o, k) => new ObservedUnder(o.Name, o.Kinds[recorded[k]], [.. all.Select(s => s.Probability(k, recorded[k]))])
                ),
            ],
            scores,
            Confuse(observables, kinds),
            Enumerable.Range(0, all.Length).MaxBy(i => scores[i]!.Value)
        );
    }

    // Half the runs train the scores; the others are attributed to the interpretation that scores them best.
    private ConfusionMatrix Confuse(ImmutableArray<Observable> observables, int[][][] kinds)
    {
        var learnt = kinds
            .Select(k => new AccountScore(observables, k, [.. Enumerable.Range(0, Length(k)).Where(run => run % 2 == 0)]))
            .ToArray();
        var counts = kinds.Select(_ => new long[kinds.Length]).ToArray();
        for (var made = 0; made < kinds.Length; made++)
        {
            for (var run = 1; run < Length(kinds[made]); run += 2)
            {
                var (m, r) = (made, run);
                counts[made][Enumerable.Range(0, learnt.Length).MaxBy(a => learnt[a].Of(o => kinds[m][o][r]))]++;
            }
        }
        return new([.. _accounts.Select(a => a.Id)], [.. counts.Select(c => c.ToImmutableArray())]);

        static int Length(int[][] k) => k.Length == 0 ? 0 : k[0].Length;
    }
}
