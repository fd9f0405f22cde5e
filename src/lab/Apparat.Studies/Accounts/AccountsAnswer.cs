namespace Apparat.Studies;

/// <summary>The probability of the main outcome in one version, before any comparison with the record.</summary>
/// <param name="Name">The version.</param>
/// <param name="Headline">P(main outcome).</param>
/// <param name="Someone">P(the main outcome holds of somebody).</param>
/// <param name="Prior">The parameter on which it hangs most; null if none is free.</param>
internal sealed record PriorPredictive(string Name, Estimate Headline, Estimate Someone, PriorPull? Prior);

/// <summary>
/// The effect of a parameter on the main outcome: its frequency in runs with a high value minus that in runs with a low one.
/// </summary>
/// <param name="Difference">P(main outcome) in the upper half of its draws less that in the lower half.</param>
internal sealed record PriorPull(string Parameter, Estimate Difference);

/// <summary>The effect of one change of an interpretation, applied alone to the full model.</summary>
/// <param name="Change">The main outcome with it, as against the full model without.</param>
/// <param name="Passport">The exact terms of the comparison.</param>
internal sealed record SwitchEffect(AccountSwitch Switch, Difference Change, Passport Passport);

/// <summary>An interpretation with its probability of the main outcome and its fit to the record.</summary>
/// <param name="Predictive">How likely it makes the main outcome.</param>
/// <param name="Change">The main outcome under it and under the full model, with the same random draws.</param>
/// <param name="Switches">What each of its switches does alone, the strongest first.</param>
/// <param name="Score">Its score on the record; null without a record.</param>
/// <param name="Passport">The exact terms of its comparison with the full model.</param>
internal sealed record AccountFit(
    Account Account,
    PriorPredictive Predictive,
    Difference Change,
    ImmutableArray<SwitchEffect> Switches,
    Estimate? Score,
    Passport Passport
)
{
    /// <summary>The passports of the account as a whole and of each of its switches.</summary>
    public IEnumerable<Passport> Passports => Switches.Select(s => s.Passport).Prepend(Passport);
}

/// <summary>One recorded fact, with its probability under each interpretation.</summary>
/// <param name="Name">What is looked at.</param>
/// <param name="Recorded">What the record has.</param>
/// <param name="Probabilities">How likely each account makes that.</param>
internal sealed record ObservedUnder(string Name, string Recorded, ImmutableArray<double> Probabilities);

/// <summary>Historians' interpretations compared: how likely each makes the main outcome, and how well each fits the record.</summary>
internal sealed record AccountsAnswer : IAnswer
{
    public string Title => "Which historian's interpretation fits best?";

    public required Scenario Scenario { get; init; }

    /// <summary>What the main outcome says, and of whom.</summary>
    public required string Headline { get; init; }

    /// <summary>The same as a plain sentence without a full stop.</summary>
    public string Sentence
    {
        get => field ?? Headline;
        init;
    }

    /// <summary>The full model.</summary>
    public required PriorPredictive Model { get; init; }

    /// <summary>Shorter models of the same case, which take as given some facts that the full model simulates.</summary>
    public required ImmutableArray<PriorPredictive> Forms { get; init; }

    public required ImmutableArray<AccountFit> Accounts { get; init; }

    /// <summary>What the record settles, under each account; empty without a record.</summary>
    public required ImmutableArray<ObservedUnder> Observables { get; init; }

    /// <summary>What a choice by score is worth; null without a record.</summary>
    public required ConfusionMatrix? Confusion { get; init; }

    /// <summary>The account that scores best on the record, by place; -1 without a record.</summary>
    public required int Best { get; init; }

    /// <summary>Runs of each account.</summary>
    public required long Runs { get; init; }

    public required ulong Seed { get; init; }

    public required bool IsComplete { get; init; }

    /// <summary>Whether these data can separate the interpretations at all.</summary>
    public bool CanBeToldApart => Confusion is { } c && c.Recovered.Value >= ConfusionMatrix.Enough;

    Estimate? IAnswer.PriorPredictive => Model.Headline;

    public IEnumerable<(string Name, Estimate Value)> Estimates =>
        Accounts.Select(a => ($"{Headline} under {a.Account.Id}", a.Predictive.Headline));
}
