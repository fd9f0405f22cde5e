namespace Apparat.Training;

/// <summary>How a model is fitted by AdaGrad (Duchi, Hazan and Singer 2011).</summary>
/// <param name="Passes">How often it goes through the examples.</param>
/// <param name="Rate">The size of a feature's first steps.</param>
/// <param name="Damping">Added to each feature's sum of squared gradients, so that one example cannot move a rare feature far.</param>
internal sealed record Schedule(int Passes, float Rate, float Damping);

/// <summary>Learns to choose among alternatives. An example may have several right ones.</summary>
internal sealed class Softmax(Schedule schedule)
{
    private readonly FeatureIndex _index = new();
    private readonly List<Example> _examples = [];

    /// <summary>Adds an example and returns its number. Each choice gets credit from 0 to 1; without any, it is only predicted.</summary>
    public int Add<T>(int document, IReadOnlyList<ModelCandidate<T>> choices, Func<T, double> credit)
    {
        var parts = choices.SelectMany(c => c.Features).Distinct().Index().ToDictionary(p => p.Item, p => p.Index);
        _examples.Add(
            new(
                document,
                [.. parts.Keys.Select(part => _index.Add(document, part))],
                [.. choices.Select(c => Array.ConvertAll(c.Features, part => parts[part]))],
                [.. choices.Select(c => credit(c.Value))]
            )
        );
        return _examples.Count - 1;
    }

    /// <summary>The weights learned from all examples, and for each example the probabilities from a model that never saw its document.</summary>
    /// <param name="folds">For the cross-validation.</param>
    /// <param name="least">Smaller weights are left out, to keep the file small.</param>
    public (Weights Weights, double[][] HeldOut) Learn(Folds folds, double least = 0.012)
    {
        var renumber = _index.Keep(Folds.LeastDocuments);
        foreach (var parts in _examples.Select(e => e.Parts))
            parts.Select(renumber).ToArray().CopyTo(parts, 0);
        var heldOut = new double[_examples.Count][];
        var all = folds.Fit(Fit, (weights, isHeldOut) =>
        {
            foreach (var (at, example) in _examples.Index().Where(e => isHeldOut(e.Item.Document)))
                heldOut[at] = example.Probabilities(weights);
        });
        return (_index.Round(all, 1, 1, least), heldOut);
    }

    // The weights at the end of each of the later passes are averaged, which evens out the order of the examples.
    private float[] Fit(Func<int, bool> isUsed)
    {
        var (weights, squares, mean) = (new float[_index.Count], new float[_index.Count], new float[_index.Count]);
        Array.Fill(squares, schedule.Damping);
        var examples = _examples.Where(e => isUsed(e.Document) && e.Credit.Any(c => c > 0)).ToArray();
        var random = new Random(1);
        var averaged = (schedule.Passes + 1) / 2;
        for (var pass = schedule.Passes; pass > 0; pass--)
        {
            random.Shuffle(examples);
            foreach (var example in examples)
                Step(example, weights, squares);
            for (var n = 0; pass <= averaged && n < mean.Length; n++)
                mean[n] += weights[n] / averaged;
        }
        return mean;
    }

    private void Step(Example example, float[] weights, float[] squares)
    {
        var probabilities = example.Probabilities(weights);
        var right = probabilities.Zip(example.Credit, (p, credit) => p * credit).Sum() + 1e-30;
        var pulls = new float[example.Parts.Length];
        for (var c = 0; c < probabilities.Length; c++)
            foreach (var part in example.PartsOf[c])
                pulls[part] += (float)(probabilities[c] * ((example.Credit[c] / right) - 1));
        foreach (var ((numbers, values), pull) in example.Parts.Zip(pulls).Where(p => Math.Abs(p.Second) > 0.002))
        {
            for (var at = 0; at < numbers.Length; at++)
            {
                var gradient = pull * values[at];
                weights[numbers[at]] += schedule.Rate * gradient / MathF.Sqrt(squares[numbers[at]] += gradient * gradient);
            }
        }
    }

    private sealed record Example(int Document, Row[] Parts, int[][] PartsOf, double[] Credit)
    {
        public double[] Probabilities(float[] weights)
        {
            var scores = new double[Parts.Length];
            for (var part = 0; part < Parts.Length; part++)
            {
                var (numbers, values, sum) = (Parts[part].Numbers, Parts[part].Values, 0f);
                for (var at = 0; at < numbers.Length; at++)
                    sum += weights[numbers[at]] * values[at];
                scores[part] = sum;
            }
            var sums = new double[PartsOf.Length];
            for (var c = 0; c < sums.Length; c++)
                foreach (var part in PartsOf[c])
                    sums[c] += scores[part];
            return CandidateProbabilities.Softmax(sums);
        }
    }
}
