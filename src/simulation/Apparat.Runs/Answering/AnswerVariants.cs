namespace Apparat.Runs;

/// <summary>A version of the scenario with one thing changed, and what the model makes of that change.</summary>
internal sealed record ScenarioVariant(string Name, string Played, EnsemblePlan Plan, Amendment? Baseline = null);

/// <summary>The same start, with and without the powers of the office.</summary>
internal sealed record OfficePowersComparison(string Name, EnsemblePlan With, EnsemblePlan Without);

/// <summary>The versions of a scenario that the page of its answer shows.</summary>
internal sealed class AnswerVariants
{
    /// <summary>The highest starting support among the choices of <c>apparat robustness</c>.</summary>
    public const double HighSupport = 0.4;

    /// <summary>Below this many runs somebody is waiting for a quick answer: there are no what-ifs, and other versions get half as many as the first pair.</summary>
    public const int Thorough = 1000;

    private readonly ulong _seed;
    private readonly int _sideRuns;

    /// <param name="runsSoFar">For an answer that stops early: the runs of each pair, and the most of any other version.</param>
    public AnswerVariants(
        Scenario scenario,
        FitResult? fit,
        ulong seed,
        ExplainSizes sizes,
        WhatIfTiming start = WhatIfTiming.Throughout,
        int? runsSoFar = null
    )
    {
        (Fit, scenario) = (fit, fit?.Best(scenario) ?? scenario);
        (Scenario, _seed, Timing) = (scenario, seed, start);
        _sideRuns = Math.Min(runsSoFar ?? int.MaxValue, sizes.Pair < Thorough ? Math.Max(1, sizes.Pair / 2) : sizes.Pair);
        var question = scenario.Question!;
        var headline = scenario.Outcomes.First(o => o.Name == question.Headline);
        Support = SupportIn(scenario);
        var laterRuns = sizes.Pair < Thorough ? SizesOfTheStudy(scenario, sizes).Branch : sizes.Pair;
        Later = question.Branch is { } day ? From(day, $"From the real seats of {Figures.Day(day)}", laterRuns) : null;
        Main = From(null, Support is { } share ? Backed(share) : $"From {Figures.Day(scenario.Calendar.From)}", sizes.Pair);
        Unchanged = start == WhatIfTiming.WithoutRealSeats ? Main.With : Period.With;
        var backed = new ChangeStartingLeaning(question.Holder, new Fixed(HighSupport));
        WellBacked = Support < HighSupport ? new(Backed(HighSupport), WithBacking(Main.With), WithBacking(Main.Without)) : null;
        var causes = scenario.Cards.IsEmpty
            ? scenario.Factors.Select(f => Without(f.Name, $"Instead: {f.References[0].Change.InWords(scenario)}.", f.References[0].Change))
            : scenario.Cards.Select((c, i) => Without(c.Name, c.Played, CardStudy.ChangeOf(scenario, AllOn & ~(1 << i))));
        Causes = Comparable(causes);
        WhatIfs = sizes.Pair < Thorough ? [] : Comparable(scenario.Lesson.WhatIfs.Select(Asked));
        Quoted = Comparable(scenario.Versions.Select(one => Variant(one.Name, new(one.Change, one.Played, []), asked: one.Question ?? "")));

        OfficePowersComparison From(DateOnly? branch, string name, int runs)
        {
            var (with, without) = new Window(scenario, headline, branch, seed, runsSoFar ?? runs, 0, 0).Pair;
            return new(name, RunOutcomes.CountingSupporters(with), RunOutcomes.CountingSupporters(without));
        }

        EnsemblePlan WithBacking(EnsemblePlan plan) => Plan(AmendmentListFlattener.Join([backed, plan.Change]));

        string Backed(double share) =>
            Invariant(
                $"From {scenario.Calendar.From.Year}, if {100 * share:0}% backed {InText.Person(scenario[question.Holder].Name)} then"
            );
    }

    /// <summary>With the fitted inputs, if the fit passed its checks.</summary>
    public Scenario Scenario { get; }

    public FitResult? Fit { get; }

    public WhatIfTiming Timing { get; }

    /// <summary>How it differs from the scenario as filed, in the user's words; empty if it does not.</summary>
    public string Changes { get; init; } = "";

    /// <summary>The share of members who lean to the holder on the first day; null if the scenario has no members who lean.</summary>
    public double? Support { get; }

    /// <summary>The office never has its powers. With a recorded start, this pair too has the real seats of the later day.</summary>
    public OfficePowersComparison Main { get; }

    public OfficePowersComparison? WellBacked { get; }

    /// <summary>The powers end only on the question's later day.</summary>
    public OfficePowersComparison? Later { get; }

    /// <summary>The pair that answers the question.</summary>
    public OfficePowersComparison Period => Later ?? Main;

    /// <summary>What the causes and the what-ifs are compared with.</summary>
    public EnsemblePlan Unchanged { get; }

    public IEnumerable<OfficePowersComparison> Tests => new[] { Later, Main, WellBacked }.OfType<OfficePowersComparison>();

    /// <summary>The cards, or the factors of a scenario without cards, each taken away.</summary>
    public ImmutableArray<ScenarioVariant> Causes { get; }

    public ImmutableArray<ScenarioVariant> WhatIfs { get; }

    /// <summary>The versions that the scenario names for its answer.</summary>
    public ImmutableArray<ScenarioVariant> Quoted { get; }

    public int AllOn => (1 << Scenario.Cards.Length) - 1;

    /// <summary>In the order in which they are simulated and saved, which gives their joint fingerprint.</summary>
    public IEnumerable<EnsemblePlan> Tested =>
        new[] { Main, WellBacked, Later }
            .OfType<OfficePowersComparison>()
            .SelectMany(t => new[] { t.With, t.Without })
            .DistinctBy(plan => plan.WorldName);

    public IEnumerable<EnsemblePlan> Shown => Tested.Concat(Causes.Concat(WhatIfs).Concat(Quoted).Select(t => t.Plan));

    /// <summary>What the what-ifs that the real seats would undo are compared with.</summary>
    public EnsemblePlan FromTheFirstDay => Main.With with { Scenario = Scenario.WithoutRealSeats(), Change = null };

    /// <summary>The site also has the whole menu of what-ifs, and the cards one by one.</summary>
    public IEnumerable<EnsemblePlan> Saved =>
        Shown
            .Append(FromTheFirstDay)
            .Concat(WhatIf.Menu(Scenario).SelectMany(entry => PlansOf(entry.Question)))
            .Concat(CardStudy.OneByOne(Scenario.Cards.Length).Select(Cards))
            .DistinctBy(plan => plan.WorldName);

    /// <summary>The runs from a recorded start are the answer's, so the study counts all of them.</summary>
    public static ExplainSizes SizesOfTheStudy(Scenario scenario, ExplainSizes sizes) =>
        scenario.RealSeats is null ? sizes : sizes with { Branch = sizes.Pair };

    public static double? SupportIn(Scenario scenario) =>
        scenario.Question is { } question ? scenario.Cast.StartingSupport(question.Holder) : null;

    public EnsemblePlan Cards(int on) => Plan(CardStudy.ChangeOf(Scenario, on));

    private EnsemblePlan Plan(Amendment? change) => RunOutcomes.Plan(Scenario, change, _seed, 0, _sideRuns);

    private ScenarioVariant? Without(string cause, string played, Amendment? change) =>
        Unchanged.Change is null
            ? new(cause, played, RunOutcomes.CountingSupporters(Plan(change)))
            : Variant(cause, WhatIf.Read(Scenario, WhatIfMenu.Without(cause)) with { Says = played }, asked: cause);

    private ScenarioVariant? Asked(string question) => Variant(question, WhatIf.Read(Scenario, question), asked: question);

    // A question that the scenario, as changed, no longer allows has no trial.
    private ScenarioVariant? Variant(string name, WhatIfReading reading, string asked)
    {
        if (reading.Change is null)
            return null;
        var played = PeriodChange.Of(Scenario, asked, reading, Timing);
        return new(name, played.Says, PlanOf(played), played.Baseline);
    }

    private IEnumerable<EnsemblePlan> PlansOf(string question)
    {
        if (WhatIf.Read(Scenario, question) is not { Change: not null } reading)
            return [];
        var played = PeriodChange.Of(Scenario, question, reading, Timing);
        return PeriodChange.FromTheLaterDay(Scenario, played) is { } later ? [PlanOf(played), PlanOf(later)] : [PlanOf(played)];
    }

    private EnsemblePlan PlanOf(PeriodChange played)
    {
        var plan = RunOutcomes.CountingSupporters(Plan(played.Change) with { Scenario = played.StartIn(Scenario) });
        return played.Baseline is null ? plan : plan with { Numbers = Unchanged.Numbers };
    }

    // A chart has one baseline.
    private ImmutableArray<ScenarioVariant> Comparable(IEnumerable<ScenarioVariant?> variants) =>
        [.. variants.OfType<ScenarioVariant>().Where(variant => variant.Baseline == Unchanged.Change)];
}
