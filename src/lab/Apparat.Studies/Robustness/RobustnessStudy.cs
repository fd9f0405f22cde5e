namespace Apparat.Studies;

/// <summary>The main outcome if one modelling choice had been made otherwise.</summary>
/// <param name="Headline">P(main outcome) with the alternative and as it is, with the same random draws.</param>
/// <param name="Office">P(main outcome) with the office's powers less that with them removed, with the alternative.</param>
/// <param name="OfficeChange">The effect under the alternative minus the effect in the standard model, with the same random draws.</param>
/// <param name="Passport">The exact terms of comparing the alternative with the standard model.</param>
internal sealed record ChoiceEffect(ModellingChoice Choice, Difference Headline, Estimate Office, Estimate OfficeChange, Passport Passport)
{
    /// <summary>P(main outcome) with the alternative and without the powers.</summary>
    public Estimate WithoutThePowers { get; init; } = Proportion.Wilson(0, 0);

    /// <summary>True if the alternative turns the sign of what the office did, beyond doubt on both sides.</summary>
    public bool Turns(Estimate standard) => (standard.Low > 0 && Office.High < 0) || (standard.High < 0 && Office.Low > 0);
}

/// <summary>How far the main outcome depends on the design choices of the model.</summary>
internal sealed record RobustnessAnswer : IAnswer
{
    public string Title => $"Does the answer survive other model designs?";

    public required Scenario Scenario { get; init; }

    /// <summary>What the main outcome says, and of whom.</summary>
    public required string Headline { get; init; }

    /// <summary>The same as a plain sentence without a full stop.</summary>
    public string Sentence
    {
        get => field ?? Headline;
        init;
    }

    /// <summary>What is struck in the second version of each pair.</summary>
    public required string Followed { get; init; }

    /// <summary>The main outcome as the model stands, with the office's powers and with them removed.</summary>
    public required Difference Standard { get; init; }

    /// <summary>What the comparison of the powers with them removed carries; under a choice it is the same with the choice made in both versions.</summary>
    public required Passport Passport { get; init; }

    /// <summary>Every choice, that which moves what the office did furthest first.</summary>
    public required ImmutableArray<ChoiceEffect> Choices { get; init; }

    /// <summary>Runs of each version.</summary>
    public required long Runs { get; init; }

    public required ulong Seed { get; init; }

    public required bool IsComplete { get; init; }

    Estimate? IAnswer.PriorPredictive => Standard.First;

    public IEnumerable<Difference> Differences => [Standard];
}

/// <summary>Simulates the main outcome under each alternative design in turn, with and without the powers of the office.</summary>
internal sealed class RobustnessStudy : IStudy<RobustnessAnswer>
{
    private readonly Scenario _scenario;
    private readonly Question _question;
    private readonly Outcome _headline;
    private readonly string _followed;
    private readonly ImmutableArray<ModellingChoice> _choices;
    private readonly (EnsemblePlan With, EnsemblePlan Struck) _standard;
    private readonly ImmutableArray<(EnsemblePlan With, EnsemblePlan Struck)> _plans;

    /// <summary>The main outcome of a scenario over modelling choices.</summary>
    /// <param name="scenario">It must ask a question.</param>
    /// <param name="choices">The choices with their alternatives.</param>
    /// <param name="runs">Runs of each version.</param>
    /// <param name="struck">The provisions whose effect is followed; empty for the powers of the question's office.</param>
    /// <exception cref="ArgumentException">The scenario has no question.</exception>
    public RobustnessStudy(
        Scenario scenario,
        ImmutableArray<ModellingChoice> choices,
        ulong seed,
        int runs,
        ImmutableArray<string> struck = default
    )
    {
        _question = scenario.Question ?? throw new ArgumentException("The scenario has no question.", nameof(scenario));
        _headline = scenario.Outcomes.First(o => o.Name == _question.Headline);
        (_scenario, _choices) = (scenario, choices);
        var powers = struck.IsDefaultOrEmpty ? OfficePowers.Of(scenario) : struck;
        _followed = struck.IsDefaultOrEmpty
            ? $"the powers of {InText.The(scenario.Charter[_question.Office].Name)}"
            : string.Join(", ", struck);
        _standard = Worlds(null);
        _plans = [.. choices.Select(c => Worlds(c.Change))];

        (EnsemblePlan, EnsemblePlan) Worlds(Amendment? change) =>
            (Plan(change), Plan(AmendmentListFlattener.Join([change, new Strike(powers)])));

        EnsemblePlan Plan(Amendment? change) =>
            EnsemblePlan.Of(scenario, change, seed, runs) with
            {
                Watched = Watched.Only(_question.Headline),
            };
    }

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) =>
        soFar.Missing(_plans.Prepend(_standard).SelectMany(p => new[] { p.With, p.Struck }));

    public RobustnessAnswer Read(EnsembleSet ensembles)
    {
        var said = Statement.Of(_headline, _scenario[_question.Holder], _scenario);
        var (with, struck) = (ensembles.Rows(_standard.With), ensembles.Rows(_standard.Struck));
        return new()
        {
            Scenario = _scenario,
            Headline = said.Text,
            Sentence = said.Sentence,
            Followed = _followed,
            Standard = Difference.Of(said, with, struck),
            Passport = Passport(_followed, _standard.With, _standard.Struck),
            Choices = [.. _choices.Select((c, i) => Effect(c, _plans[i])).OrderByDescending(e => Size(e.OfficeChange))],
            Runs = Math.Min(with.Count, struck.Count),
            Seed = _standard.With.Seed,
            IsComplete = Needs(ensembles).Count == 0,
        };

        ChoiceEffect Effect(ModellingChoice choice, (EnsemblePlan With, EnsemblePlan Struck) plans)
        {
            var (other, otherStruck) = (ensembles.Rows(plans.With), ensembles.Rows(plans.Struck));
            var powers = Difference.Of(said, other, otherStruck);
            return new(
                choice,
                Difference.Of(said, other, with),
                powers.Change,
                OfDifferences(said, [other, otherStruck, with, struck]),
                Passport($"{choice.Name}: {choice.Alternative} instead of {choice.Standard}", plans.With, _standard.With)
            )
            {
                WithoutThePowers = powers.Second,
            };
        }

        Passport Passport(string name, EnsemblePlan first, EnsemblePlan second) =>
            Studies.Passport.Of(name, said.Sentence, first, second, ensembles);

        static double Size(Estimate e) => e.IsDefined ? Math.Abs(e.Value) : -1;
    }

    // (first - second) - (third - fourth), run by run over the numbers that all four have.
    private static Estimate OfDifferences(Statement said, Rows[] rows)
    {
        var common = rows[0].Numbers.ToHashSet();
        foreach (var r in rows)
            common.IntersectWith(r.Numbers);
        var truth = rows.Select(r => said.In(r.Only(common))).ToArray();
        var moments = new Moments();
        for (var i = 0; i < common.Count; i++)
            moments.Add(truth[0][i] - truth[1][i] - (truth[2][i] - truth[3][i]));
        return moments.OfProportions;
    }
}
