namespace Apparat.Studies;

/// <summary>The main job: how far does an office explain an outcome. Composes the windows, the shares, the matrix and the table of rivals,
/// and asks for every version once, for all of them together.</summary>
internal sealed class ExplainStudy : IStudy<Explanation>
{
    private readonly Scenario _scenario;
    private readonly Question _question;
    private readonly Outcome _headline;
    private readonly ulong _seed;
    private readonly ExplainSizes _sizes;
    private readonly ImmutableArray<Window> _windows;
    private readonly ImmutableArray<OwenShares> _shares;
    private readonly OfficeOrMan _matrix;
    private readonly FactorByRival _rivals;
    private readonly ImmutableArray<AttackStudy> _attacks;
    private readonly Retrospective? _retrospective;
    private readonly FitResult? _fit;
    private readonly ImmutableArray<(EnsemblePlan With, EnsemblePlan Without)> _otherInputs = [];

    /// <summary>The whole explanation of a scenario's question.</summary>
    /// <param name="scenario">The scenario as read.</param>
    /// <param name="seed">The seed of all versions.</param>
    /// <param name="sizes">How many runs each part gets; null for the defaults.</param>
    /// <param name="record">What its record settles, to look back from; null not to.</param>
    /// <exception cref="ArgumentException">The scenario has no question, or its main outcome is no outcome of it.</exception>
    public ExplainStudy(Scenario scenario, ulong seed, ExplainSizes? sizes = null, RecordedRow? record = null)
    {
        _scenario = scenario;
        _seed = seed;
        _sizes = sizes ?? new ExplainSizes();
        _question = scenario.Question ?? throw new ArgumentException("The scenario has no question.", nameof(scenario));
        _headline = scenario.Outcomes.FirstOrDefault(o => o.Name == _question.Headline)
            ?? throw new ArgumentException(
                $"The main outcome {_question.Headline} is not among the scenario's outcomes.",
                nameof(scenario)
            );
        _windows =
        [
            new Window(scenario, _headline, null, seed, _sizes.Pair, _sizes.SecondReference, _sizes.FirstSizes),
            .. _question.Branch is { } day
                ?
                [
                    new Window(
                        scenario,
                        _headline,
                        day,
                        seed,
                        _sizes.Branch,
                        Math.Min(_sizes.Branch, _sizes.SecondReference),
                        Math.Min(_sizes.Branch, _sizes.FirstSizes)
                    ),
                ]
                : ImmutableArray<Window>.Empty,
        ];
        var said = Statement.Of(_headline, scenario[_question.Holder], scenario);
        _shares = scenario.Factors.IsEmpty
            ? []
            :
            [
                // Luck is counted on the runs that the first window plays anyway.
                new OwenShares(scenario, said, scenario.Factors, seed, _sizes.Shares, exact: _sizes.Exact, counted: _sizes.Pair),
                new OwenShares(
                    scenario,
                    said,
                    scenario.Factors,
                    seed,
                    _sizes.SharesSecond,
                    reference: 1,
                    exact: _sizes.Exact,
                    counted: _sizes.Pair
                ),
            ];
        _matrix = new OfficeOrMan(scenario, _headline, seed, _sizes.Matrix);
        _rivals = new FactorByRival(scenario, seed, _sizes.Rivals, _sizes.Pair);
        _attacks =
        [
            .. _windows.Select(w => new AttackStudy(w.Name, said, w.Pair.AsItWas, w.Pair.Struck, _sizes.Attacks, _sizes.AttacksMost)),
        ];
        _retrospective = record is null
            ? null
            : new Retrospective(scenario, said, record, _windows[0].Pair.AsItWas, _windows[0].Pair.Struck);
    }

    /// <summary>The same with a fit, if there is one. The windows are then simulated from both the fitted sample and the priors.</summary>
    public ExplainStudy(Scenario scenario, FitResult? fit, ulong seed, ExplainSizes? sizes, RecordedRow? record)
        : this(fit?.Best(scenario) ?? scenario, seed, sizes, record)
    {
        _fit = fit;
        if (fit is null)
            return;
        var other = fit.Passed ? scenario : fit.ApplyTo(scenario);
        _otherInputs = [.. _windows.Select(w => (Other(w.Pair.AsItWas), Other(w.Pair.Struck)))];

        EnsemblePlan Other(EnsemblePlan plan) =>
            EnsemblePlan.Of(other, plan.Change, seed, _sizes.SecondReference) with
            {
                Watched = Watched.Only(_headline.Name),
            };
    }

    /// <summary>The scenario's measure of support in the deciding body, if it has one.</summary>
    internal Measure? Support { get; init; }

    private IEnumerable<EnsemblePlan> MainPairs => _windows.SelectMany(w => new[] { w.Pair.AsItWas, w.Pair.Struck });

    /// <summary>The parts and the versions each looks at, as far as it is known which; one version may serve several.</summary>
    private IEnumerable<(string Answer, IReadOnlyList<EnsemblePlan> Plans)> Parts(EnsembleSet soFar) =>
        [
            .. _windows.Select((w, i) => (i == 0 ? "the powers from the first day" : "the powers from the later day", w.Plans())),
            ("office or person", _matrix.Plans()),
            .. _shares.Select(
                (s, i) => (i == 0 ? "contributions, first replacements" : "contributions, second replacements", s.Plans(soFar))
            ),
            ("rival by rival", _rivals.Plans()),
            .. _otherInputs.Select(
                (pair, i) =>
                    (
                        $"fitted against assumed inputs, from the {(i == 0 ? "first" : "later")} day",
                        (IReadOnlyList<EnsemblePlan>)[pair.With, pair.Without]
                    )
            ),
        ];

    private IEnumerable<EnsemblePlan> Wanted(EnsembleSet soFar) => Parts(soFar).SelectMany(p => p.Plans);

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar)
    {
        // Which runs are followed, and which assumptions are worst, is known only when the main outcome has been simulated.
        return Missing(MainPairs.Concat(_windows.SelectMany(w => w.Plans()))) is { Count: > 0 } first ? first
            : Missing(Wanted(soFar)) is { Count: > 0 } missing ? missing
            : Missing(_attacks.SelectMany(a => a.Plans(soFar)));

        // What is asked of a version by one part now another may ask later.
        IReadOnlyList<EnsemblePlan> Missing(IEnumerable<EnsemblePlan> plans) =>
            soFar.Missing(plans.Select(p => p with { Watched = p.Watched.And(Watched.Only(_question.Headline, _question.Fall)) }));
    }

    public Explanation Read(EnsembleSet ensembles)
    {
        var windows = _windows.Select(w => w.Read(ensembles)).ToImmutableArray();
        var (asItWas, struck) = _windows[0].Pair;
        var attacks = _attacks.SelectMany(a => a.Plans(ensembles)).ToList();
        var said = Statement.Of(_headline, _scenario[_question.Holder], _scenario);
        ImmutableArray<Difference> other =
        [
            .. _otherInputs.Select(p => Difference.Of(said, ensembles.Rows(p.With), ensembles.Rows(p.Without))),
        ];
        return new Explanation
        {
            Scenario = _scenario,
            Question = _question.Text,
            Office = _scenario.Charter[_question.Office].Name,
            Holder = _scenario[_question.Holder].Name,
            Headline = Statement.Of(_headline, _scenario[_question.Holder]).Text,
            HeadlineText = _headline.Text,
            Scope = _question.Scope,
            Notes = _scenario.Notes,
            PriorPredictive = (_fit is { Passed: true } ? other[0] : windows[0].PowersStruck).First,
            Fit = _fit,
            WithOtherInputs = other,
            Powers = OfficePowers.Of(_scenario),
            References = References(),
            Windows = windows,
            Endings = [.. _windows.Select(w => (Endings(w.Pair.AsItWas), Endings(w.Pair.Struck)))],
            Shares = [.. _shares.Select(s => s.Read(ensembles))],
            Matrix = _matrix.Read(ensembles),
            Rivals = _rivals.Read(ensembles),
            OverTime = [.. TimeSeries.Of(asItWas, ensembles), .. TimeSeries.Of(struck, ensembles)],
            Passports = [.. _matrix.Passports(ensembles), .. _shares.SelectMany(s => s.Passports(ensembles))],
            Attacks = [.. _attacks.Select(a => a.Read(ensembles))],
            Retrospective = _retrospective?.Read(ensembles),
            Costs =
            [
                .. Parts(ensembles)
                    .Append((Answer: "attacks", Plans: attacks))
                    .Select(p => new AnswerCost(p.Answer, p.Plans.Count, p.Plans.Sum(x => (long)x.Numbers.Length))),
            ],
            Worlds = WorldRun.Of(Wanted(ensembles).Concat(attacks), ensembles),
            Seed = _seed,
            IsComplete = Needs(ensembles).Count == 0,
            IsCalibrated = _fit is { Passed: true },
            Precision = _sizes.Precision,
        };

        RunEndings Endings(EnsemblePlan plan) => RunEndings.Of(_scenario, Support, ensembles.Rows(plan));
    }

    private ImmutableArray<NamedReferences> References()
    {
        var powers = OfficePowers.Of(_scenario).ToHashSet();
        return
        [
            .. _scenario
                .Charter.Provisions.Where(p => powers.Contains(p.Name))
                .Select(p => new NamedReferences(p.Name, [.. p.Provision.Alternatives.Select(a => a.Name)])),
            .. _scenario.Factors.Select(f => new NamedReferences(f.Name, [.. f.References.Select(r => r.Reference)])),
        ];
    }
}
