namespace Apparat.Studies;

/// <summary>A column of numbers with its name and, if that is known, what it stands for.</summary>
public sealed record Variable(string Name, string Meaning, double[] Values)
{
    /// <summary>Whether it has more than one value.</summary>
    public bool Varies => Values.Length > 0 && Values.AsSpan().ContainsAnyExcept(Values[0]);
}

/// <summary>Which inputs a result depends on.</summary>
/// <param name="Result">The result.</param>
/// <param name="Inputs">The inputs that vary, in the order of the indices.</param>
/// <param name="Indices">Their shares of the result's variance.</param>
public sealed record SensitivityAnswer(Variable Result, IReadOnlyList<Variable> Inputs, SobolIndices Indices)
{
    /// <summary>The columns of a table that were not taken as inputs: texts, row numbers and constants.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>Whether the points are runs of a scenario.</summary>
    public bool IsOfRuns { get; init; }

    /// <summary>The result as a plain sentence, if it is an outcome of a scenario.</summary>
    internal string? Sentence { get; init; }

    /// <summary>False if it was cancelled before all runs were finished.</summary>
    public bool IsComplete { get; init; } = true;

    /// <summary>The inputs with their shares, the largest total index first.</summary>
    public IEnumerable<RankedInput> Ranked =>
        Inputs.Select((x, i) => new RankedInput(x, Indices.Inputs[i])).OrderByDescending(x => x.Shares.Total.Value);

    /// <summary>Works it out.</summary>
    /// <exception cref="ArgumentException">There is too little to go on, or too much.</exception>
    public static SensitivityAnswer Of(Variable result, IEnumerable<Variable> inputs, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(result);
        var varying = inputs.Where(x => x.Varies).ToList();
        EnsureSize(result.Values.Length, varying.Count);
        if (!result.Varies)
            throw new ArgumentException(
                Invariant($"{result.Name} is always {result.Values[0]}, so there is no variation to explain. Choose another with --result.")
            );
        if (!double.IsNormal(Lanes.Sum(result.Values, result.Values)))
            throw new ArgumentException(
                $"The values of {result.Name} are too large or too small to square. Use another unit, or their logarithm."
            );
        if (varying.Count == 0)
            throw new ArgumentException("No input varies, so none can explain the result.");
        return new(result, varying, new(varying.ConvertAll(x => x.Values), result.Values, cancel));
    }

    /// <summary>Refuses a sample that is too small or too large.</summary>
    /// <exception cref="ArgumentException">It is.</exception>
    public static void EnsureSize(int points, int inputs)
    {
        if (points < SobolIndices.LeastPoints)
            throw new ArgumentException(
                $"Sensitivity needs at least {SobolIndices.LeastPoints} points or runs, not {points}. A few thousand are better."
            );
        if (inputs > SobolIndices.MostInputs)
            throw new ArgumentException(
                $"Sensitivity takes at most {SobolIndices.MostInputs} inputs, not {inputs}. Choose some with --inputs."
            );
        if ((long)points * inputs > SobolIndices.MostCells)
            throw new ArgumentException(
                $"With {inputs} inputs, sensitivity takes at most {SobolIndices.MostCells / inputs} points or runs. Use fewer, or choose inputs with --inputs."
            );
    }
}

/// <summary>An input with its shares.</summary>
public sealed record RankedInput(Variable Input, InputShares Shares);
