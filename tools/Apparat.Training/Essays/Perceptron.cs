namespace Apparat.Training.Essays;

/// <summary>Some sets of signs, and whether any of them is a real case. Which one is not said (multiple-instance learning).</summary>
internal sealed record Bag(IReadOnlyList<NamedFeatures> Members, bool HasCase, double Weight = 1)
{
    /// <summary>The probability of a case that no member shows, such as an error about something that the record lacks.</summary>
    public double Unexplained { get; init; }
}

/// <summary>Fits a <see cref="ErrorNeuralNetwork"/> by AdaGrad. It is the mean of several small ones, which evens out their random starts.</summary>
internal sealed class Perceptron
{
    private const int Parts = 5;
    private const int Units = 9;
    private const int Passes = 14;
    private const double Rate = 0.08;
    private const double Decay = 0.002;

    private readonly double[][] _weights;
    private readonly double[][] _squares;

    // Row 0 is the bias, and the last row the output. Unit 0 has no inputs, and so is the output's bias.
    private Perceptron(int rows, Random random)
    {
        _weights =
        [
            .. Enumerable.Range(0, rows + 1).Select(_ => Enumerable.Range(0, Units).Select(_ => (random.NextDouble() - 0.5) / 2).ToArray()),
        ];
        _squares = Array.ConvertAll(_weights, row => Array.ConvertAll(row, _ => 0.1));
        Array.ForEach(_weights, row => row[0] = 0);
        Array.Fill(_weights[0], 0.5);
        for (var unit = 0; unit < Units; unit++)
            Output[unit] = unit % 2 == 0 ? -0.5 : 0.5;
    }

    private double[] Output => _weights[^1];

    public static ErrorNeuralNetwork Fit(IReadOnlyList<Bag> bags)
    {
        string[] names = [ErrorNeuralNetwork.Bias, .. bags.SelectMany(b => b.Members).SelectMany(s => s).Select(s => s.Name).Distinct()];
        var rows = names.Index().ToDictionary(p => p.Item, p => p.Index);
        var examples = bags.Where(b => b.Members.Count > 0)
            .Select(b =>
                (Bag: b, Members: b.Members.Select(s => s.Select(p => (rows[p.Name], p.Value)).Prepend((0, 1)).ToArray()).ToArray())
            )
            .ToArray();
        var random = new Random(1);
        var parts = Enumerable.Range(0, Parts).Select(_ => new Perceptron(names.Length, random)).ToList();
        foreach (var part in parts)
        {
            for (var pass = 0; pass < Passes; pass++)
            {
                random.Shuffle(examples);
                foreach (var (bag, members) in examples)
                    part.Step(members, bag);
            }
        }
        var fitted = rows.ToDictionary(row => row.Key, row => parts.SelectMany(p => p._weights[row.Value]).ToArray());
        fitted[ErrorNeuralNetwork.Output] = [.. parts.SelectMany(p => p.Output).Select(weight => weight / Parts)];
        return new(fitted);
    }

    // A bag is as likely as its likeliest member. The members share the blame by their odds.
    private void Step((int Row, double Value)[][] members, Bag bag)
    {
        var units = Array.ConvertAll(members, Activations);
        var odds = Array.ConvertAll(units, u => StableMath.Exp(Math.Min(30, u.Zip(Output, (a, w) => a * w).Sum())));
        var (whole, most) = (odds.Sum(), odds.Max());
        var chance = most / (1 + most);
        var blame = bag.HasCase ? chance / (chance + (bag.Unexplained * (1 - chance))) : 0;
        var error = bag.Weight * (chance - blame);
        for (var member = 0; member < members.Length; member++)
        {
            var pull = error * odds[member] / whole;
            for (var unit = 0; Math.Abs(pull) > 0.001 && unit < Units; unit++)
            {
                if (units[member][unit] == 0)
                    continue;
                foreach (var (row, value) in unit == 0 ? [] : members[member])
                    Move(row, unit, pull * Output[unit] * value, Math.Abs(pull));
                Move(_weights.Length - 1, unit, pull * units[member][unit], Math.Abs(pull));
            }
        }
    }

    private double[] Activations((int Row, double Value)[] signs)
    {
        var units = new double[Units];
        foreach (var (row, value) in signs)
        {
            for (var unit = 0; unit < Units; unit++)
                units[unit] += _weights[row][unit] * value;
        }
        return Array.ConvertAll(units, sum => Math.Max(0, sum));
    }

    private void Move(int row, int unit, double gradient, double share)
    {
        gradient += Decay * share * _weights[row][unit];
        _weights[row][unit] -= Rate * gradient / Math.Sqrt(_squares[row][unit] += gradient * gradient);
    }
}
