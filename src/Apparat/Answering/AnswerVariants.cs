using Apparat.Analysis;
using Apparat.Analysis.Fitting;
using Apparat.Language.Changes;
using Apparat.Numerics;
using Apparat.Reporting;
using Apparat.Simulation;
using Apparat.WhatIfs;

namespace Apparat.Answering;

/// <summary>A version of the scenario with one thing changed, and what the model makes of that change.</summary>
internal sealed record ScenarioVariant(string Name, string Played, EnsemblePlan Plan);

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

    public AnswerVariants(Scenario scenario, FitResult? fit, ulong seed, ExplainSizes sizes)
    {
        (Fit, scenario) = (fit, fit?.Best(scenario) ?? scenario);
        (Scenario, _seed, _sideRuns) = (scenario, seed, sizes.Pair < Thorough ? Math.Max(1, sizes.Pair / 2) : sizes.Pair);
        var question = scenario.Question!;
        var headline = scenario.Outcomes.First(o => o.Name == question.Headline);
        Support = scenario
            .Cast.Branches.SelectMany(b => b.Leanings)
            .Where(l => l.Head == question.Holder)
            .Average(l => (double?)l.Share.Mean);
        Main = From(null, Support is { } share ? Backed(share) : $"From {Figures.Day(scenario.Calendar.From)}", sizes.Pair);
        Later = question.Branch is { } day ? From(day, $"From the real seats of {Figures.Day(day)}", sizes.Branch) : null;
        var backed = new ChangeStartingLeaning(question.Holder, new Fixed(HighSupport));
        WellBacked =
            Support < HighSupport
                ? new(Backed(HighSupport), Plan(backed), Plan(AmendmentListFlattener.Join([backed, Main.Without.Change])))
                : null;
        Causes = scenario.Cards.IsEmpty
            ?
            [
                .. scenario.Factors.Select(f => new ScenarioVariant(
                    f.Name,
                    $"Instead: {f.References[0].Change.InWords(scenario)}.",
                    Plan(f.References[0].Change)
                )),
            ]
            : [.. scenario.Cards.Select((c, i) => new ScenarioVariant(c.Name, c.Played, Cards(AllOn & ~(1 << i))))];
        WhatIfs = sizes.Pair < Thorough ? [] : [.. scenario.Lesson.WhatIfs.Select(Asked).OfType<ScenarioVariant>()];

        OfficePowersComparison From(DateOnly? branch, string name, int runs)
        {
            var (with, without) = new Window(scenario, headline, branch, seed, runs, 0, 0).Pair;
            return new(name, with, without);
        }

        string Backed(double share) =>
            Invariant(
                $"From {scenario.Calendar.From.Year}, if {100 * share:0}% backed {InText.Person(scenario[question.Holder].Name)} then"
            );
    }

    /// <summary>With the fitted inputs, if the fit passed its checks.</summary>
    public Scenario Scenario { get; }

    public FitResult? Fit { get; }

    /// <summary>How it differs from the scenario as filed, in the user's words; empty if it does not.</summary>
    public string Changes { get; init; } = "";

    /// <summary>The share of members who lean to the holder on the first day; null if the scenario has no members who lean.</summary>
    public double? Support { get; }

    public OfficePowersComparison Main { get; }

    public OfficePowersComparison? WellBacked { get; }

    /// <summary>The powers end only on the question's later day.</summary>
    public OfficePowersComparison? Later { get; }

    public IEnumerable<OfficePowersComparison> Tests => new[] { Later, Main, WellBacked }.OfType<OfficePowersComparison>();

    /// <summary>The cards, or the factors of a scenario without cards, each taken away.</summary>
    public ImmutableArray<ScenarioVariant> Causes { get; }

    public ImmutableArray<ScenarioVariant> WhatIfs { get; }

    public int AllOn => (1 << Scenario.Cards.Length) - 1;

    /// <summary>In the order in which they are simulated and saved, which gives their joint fingerprint.</summary>
    public IEnumerable<EnsemblePlan> Tested =>
        new[] { Main, WellBacked, Later }.OfType<OfficePowersComparison>().SelectMany(t => new[] { t.With, t.Without });

    public IEnumerable<EnsemblePlan> Shown => Tested.Concat(Causes.Concat(WhatIfs).Select(t => t.Plan));

    /// <summary>The site also lets a class keep only one card.</summary>
    public IEnumerable<EnsemblePlan> Saved => Shown.Concat(CardStudy.OneByOne(Scenario.Cards.Length).Select(Cards));

    public EnsemblePlan Cards(int on) => Plan(CardStudy.ChangeOf(Scenario, on));

    private EnsemblePlan Plan(Amendment? change) => RunOutcomes.Plan(Scenario, change, _seed, 0, _sideRuns);

    // A question that the scenario, as changed, no longer allows has no trial.
    private ScenarioVariant? Asked(string question) =>
        WhatIf.Read(Scenario, question) is { Change: { } words } reading
            ? new(question, reading.Says, Plan(ScenarioFile.Change(Scenario, [words], [])))
            : null;
}
