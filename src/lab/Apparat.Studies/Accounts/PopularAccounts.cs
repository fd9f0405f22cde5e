namespace Apparat.Studies;

/// <summary>The result of simulating a popular interpretation.</summary>
/// <param name="Account">The account, its facts judged.</param>
/// <param name="Change">How often the main outcome happens with its mechanisms alone (first) and in the full model (second).</param>
/// <param name="Passport">The exact terms of the comparison.</param>
internal sealed record PopularFit(JudgedAccount Account, Difference Change, Passport Passport);

/// <summary>The results of simulating all popular interpretations.</summary>
internal sealed record PopularAnswer : IAnswer
{
    public string Title => "Popular interpretations";

    public required Scenario Scenario { get; init; }

    /// <summary>How often the full model brings it about.</summary>
    public required Estimate Model { get; init; }

    /// <summary>The accounts, in the order of their file.</summary>
    public required ImmutableArray<PopularFit> Accounts { get; init; }

    public required ulong Seed { get; init; }

    public required bool IsComplete { get; init; }

    Estimate? IAnswer.PriorPredictive => Model;

    public bool TellsNecessity => false;

    public IEnumerable<Difference> Differences => Accounts.Select(a => a.Change);
}

/// <summary>Simulates each popular interpretation with only the mechanisms that it names.</summary>
internal sealed class PopularAccounts : IStudy<PopularAnswer>
{
    private readonly Scenario _model;
    private readonly Statement _said;
    private readonly EnsemblePlan _whole;
    private readonly ImmutableArray<(JudgedAccount Account, EnsemblePlan Plan)> _plans;

    /// <summary>The accounts of one run.</summary>
    /// <param name="model">The full model, whose mechanisms they switch; it must ask a question.</param>
    /// <param name="accounts">The accounts, each with the edit that leaves only its mechanisms; null where it names them all.</param>
    /// <param name="runs">Runs of each.</param>
    /// <exception cref="ArgumentException">The model asks nothing.</exception>
    public PopularAccounts(Scenario model, IEnumerable<(JudgedAccount Account, Amendment? Change)> accounts, ulong seed, int runs)
    {
        var question = model.Question ?? throw new ArgumentException("The scenario has no question.", nameof(model));
        _model = model;
        _said = Statement.Of(model.Outcomes.First(o => o.Name == question.Headline), model[question.Holder], model);
        _whole = EnsemblePlan.Of(model, null, seed, runs) with { Watched = _said.Watched };
        _plans = [.. accounts.Select(a => (a.Account, _whole with { Change = a.Change }))];
    }

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) => soFar.Missing(_plans.Select(p => p.Plan).Prepend(_whole));

    public PopularAnswer Read(EnsembleSet ensembles)
    {
        var whole = ensembles.Rows(_whole);
        return new()
        {
            Scenario = _model,
            Model = Proportion.Wilson(_said.In(whole).LongCount(v => v > 0.5), whole.Count),
            Accounts =
            [
                .. _plans.Select(p => new PopularFit(
                    p.Account,
                    Difference.Of(_said, ensembles.Rows(p.Plan), whole),
                    Passport.Of(p.Account.Account.Id, _said.Sentence, p.Plan, _whole, ensembles)
                )),
            ],
            Seed = _whole.Seed,
            IsComplete = Needs(ensembles).Count == 0,
        };
    }
}
