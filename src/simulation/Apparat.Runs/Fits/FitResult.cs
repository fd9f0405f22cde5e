namespace Apparat.Studies;

/// <summary>A model fitted to the facts up to a day, and the checks that say whether to believe it.</summary>
/// <param name="Until">The last day of the fitted facts.</param>
/// <param name="Runs">How many runs were compared with them.</param>
/// <param name="Gates">The checks.</param>
/// <param name="Facts">Every fact, fitted or not.</param>
/// <param name="Parameters">The parameters that the facts say something about.</param>
/// <param name="OtherParameters">How many more are uncertain; they keep about their priors.</param>
/// <param name="Outcome">The main outcome; null if the scenario asks no question.</param>
/// <param name="Sample">The runs that came closest.</param>
public sealed record FitResult(
    DateOnly Until,
    int Runs,
    ImmutableArray<FitCheck> Gates,
    ImmutableArray<FactCheck> Facts,
    ImmutableArray<FittedParameter> Parameters,
    int OtherParameters,
    FittedOutcome? Outcome,
    FittedSample Sample
)
{
    /// <summary>Whether it passed every check.</summary>
    public bool Passed => Gates.All(g => g.Passed);

    /// <summary>The scenario with inputs from the sample. Its digest changes, so that stored runs of the priors are not taken for it.</summary>
    public Scenario ApplyTo(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var numbers = new FingerprintBuilder();
        foreach (var number in Sample.Draws.SelectMany(d => d.Quantiles.Append(d.Weight).Append(d.Run)))
            numbers.Add(BitConverter.DoubleToUInt64Bits(number));
        return scenario with
        {
            Sample = Sample,
            Digest = Fingerprint.Of($"{scenario.Digest}|{Sample.Seed}|{string.Join('|', Sample.Parameters)}|{numbers.Value}").ToString(),
        };
    }

    /// <summary>The scenario to answer from: fitted if every check was passed, else with its priors.</summary>
    public Scenario Best(Scenario scenario) => Passed ? ApplyTo(scenario) : scenario;
}

/// <summary>A fact beside what the model gives for it.</summary>
/// <param name="What">The observation in words.</param>
/// <param name="Kind">What kind of number it is.</param>
/// <param name="IsFitted">False if it was held out.</param>
/// <param name="Low">The least value that the sources allow.</param>
/// <param name="High">The greatest.</param>
/// <param name="Before">Under the priors, in <see cref="FitCheck.PriorBand"/> of the runs.</param>
/// <param name="After">In <see cref="FitCheck.FittedBand"/> of the closest runs.</param>
public sealed record FactCheck(string What, ObservedAs Kind, bool IsFitted, double Low, double High, Band Before, Band After)
{
    /// <summary>Whether it fails any check.</summary>
    public bool IsMissed => !LiesIn(After) || (IsFitted && !LiesIn(Before));

    /// <summary>Whether a range holds any value that the sources allow.</summary>
    public bool LiesIn(Band band) => band.Overlaps(Low, High);
}

/// <summary>A parameter before and after fitting, each time with its central 90%.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Meaning">What it means.</param>
/// <param name="Before">The prior.</param>
/// <param name="After">The posterior.</param>
public sealed record FittedParameter(string Name, string Meaning, Band Before, Band After);

/// <summary>How often the main outcome happens.</summary>
/// <param name="Sentence">The outcome, without a full stop.</param>
/// <param name="Before">Under the priors.</param>
/// <param name="After">In the closest runs, continued to the end; null unless every check was passed.</param>
/// <param name="Unknowns">The inputs on which it still depends most.</param>
public sealed record FittedOutcome(string Sentence, Estimate Before, Estimate? After, ImmutableArray<Unknown> Unknowns);

/// <summary>An input that the facts leave open although the outcome depends on it.</summary>
/// <param name="Column">Its column in a table of runs.</param>
/// <param name="Meaning">What it means.</param>
/// <param name="Effect">How much more often the outcome happens in the upper half of its values than in the lower half.</param>
public sealed record Unknown(string Column, string Meaning, double Effect);
