using System.Globalization;

namespace Apparat.Studies;

/// <summary>Named measures, each about between 0 and 1. Those that are 0 are left out.</summary>
internal sealed class NamedFeatures : List<(string Name, double Value)>
{
    /// <summary>The value of a word such as "after" or "still". Each has a sign of its own, so it is kept small.</summary>
    public const double OfSmallWord = 0.4;

    public void Add(string name, double value)
    {
        if (value != 0)
            Add((name, value));
    }

    public void Add(string name, bool holds) => Add(name, holds ? 1 : 0);
}

/// <summary>A learned function from signs to a probability: a perceptron with one hidden layer of rectified units.</summary>
/// <param name="rows">For each sign its weight in each unit, and the two rows <see cref="Bias"/> and <see cref="Output"/>.</param>
internal sealed class ErrorNeuralNetwork(Dictionary<string, double[]> rows)
{
    public const string Bias = "(bias)";
    public const string Output = "(output)";

    /// <summary>The judge of errors, from <c>tools/Apparat.Training</c>. Its signs name no word of any case, so it serves every record.</summary>
    public static ErrorNeuralNetwork Shipped => field ??= Read(EmbeddedTextFiles.Lines("error.tsv"));

    /// <summary>Reads the lines that <see cref="Lines"/> gives.</summary>
    public static ErrorNeuralNetwork Read(IEnumerable<string> lines) =>
        new(
            lines
                .Select(line => line.Split('\t'))
                .ToDictionary(
                    cells => cells[0],
                    cells => Array.ConvertAll(cells[1].Split(' '), n => double.Parse(n, CultureInfo.InvariantCulture))
                )
        );

    public IEnumerable<string> Lines() =>
        rows.OrderBy(row => row.Key, StringComparer.Ordinal)
            .Select(row => $"{row.Key}\t{string.Join(' ', row.Value.Select(n => n.ToString("0.###", CultureInfo.InvariantCulture)))}");

    public double Probability(NamedFeatures signs)
    {
        var (units, output) = ((double[])rows[Bias].Clone(), rows[Output]);
        foreach (var (name, value) in signs)
        {
            if (!rows.TryGetValue(name, out var weights))
                continue;
            for (var unit = 0; unit < units.Length; unit++)
                units[unit] += weights[unit] * value;
        }
        var sum = 0.0;
        for (var unit = 0; unit < units.Length; unit++)
            sum += Math.Max(0, units[unit]) * output[unit];
        return StableMath.Logistic(sum);
    }
}
