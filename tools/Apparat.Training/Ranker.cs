using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Apparat.Training;

/// <summary>Learns which sentences answer which question: one logistic regression for each question, fitted side by side.</summary>
/// <param name="schedule">How to fit.</param>
/// <param name="width">The number of questions.</param>
/// <param name="families">Questions that share a further column, which is added to their own. So each also learns from the others' examples.</param>
internal sealed class Ranker(Schedule schedule, int width, int[][] families)
{
    private const int Lanes = 8;
    private const float WeightOfAnswer = 3;
    private const float WeightOfFamily = 0.5f;
    private const float Boost = 2.5f;
    private const float Smoothing = 0.02f;

    private readonly int _stride = (width + families.Length + Lanes - 1) / Lanes * Lanes;
    private readonly FeatureIndex _index = new();
    private readonly List<Sentence> _sentences = [];

    /// <summary>Adds a document, with whether the answers to a question are known, and whether a sentence is one.</summary>
    public void Add(int document, IEnumerable<Features> sentences, Func<int, bool> isKnown, Func<int, int, bool> answers)
    {
        var questions = Enumerable.Range(0, width);
        bool[] known = [.. questions.Select(isKnown)];
        foreach (var (index, signs) in sentences.Index())
            _sentences.Add(new(document, _index.Add(document, signs), known, [.. questions.Select(q => answers(q, index))]));
    }

    /// <summary>The weights learned from all documents, and for each document the scores of a model that never saw it.</summary>
    public (Weights Weights, ILookup<int, double[]> HeldOut) Learn(Folds folds, double leastWeight, int grain = 1)
    {
        var renumber = _index.Keep(Folds.LeastDocuments);
        for (var at = 0; at < _sentences.Count; at++)
            _sentences[at] = _sentences[at] with { Features = renumber(_sentences[at].Features) };
        var heldOut = new List<(int Document, double[] Scores)>();
        var all = folds.Fit(Fit, (weights, isHeldOut) =>
            heldOut.AddRange(
                _sentences
                    .Where(s => isHeldOut(s.Document))
                    .Select(s => (s.Document, Array.ConvertAll(Scores(s.Features, weights)[..width], x => (double)x)))
            )
        );
        for (var row = 0; row < all.Length; row += _stride)
            AddFamilies(all.AsSpan(row));
        return (_index.Round(all, width, _stride, leastWeight, grain), heldOut.ToLookup(s => s.Document, s => s.Scores));
    }

    private float[] Fit(Func<int, bool> isUsed)
    {
        var size = _index.Count * _stride;
        var (weights, squares, mean) = (new float[size], new float[size], new float[size]);
        Array.Fill(squares, schedule.Damping);
        // The first feature is in every sentence. It starts at the odds that any one sentence is the answer.
        Array.Fill(weights, -6, 0, Math.Min(size, width));
        var sentences = _sentences.Where(s => isUsed(s.Document)).ToArray();
        var rates = Rates(sentences);
        var random = new Random(1);
        var averaged = (schedule.Passes + 1) / 2;
        for (var pass = schedule.Passes; pass > 0; pass--)
        {
            random.Shuffle(sentences);
            foreach (var sentence in sentences)
                Step(sentence, weights, squares, rates);
            for (var n = 0; pass <= averaged && n < size; n++)
                mean[n] += weights[n] / averaged;
        }
        return mean;
    }

    // A feature learns the faster, the more common it is in a question's answers than elsewhere (Wang and Manning 2012).
    private float[] Rates(Sentence[] sentences)
    {
        var (rates, everywhere, answers) = (new float[_index.Count * _stride], new float[_index.Count], new float[_stride]);
        foreach (var sentence in sentences)
        {
            var columns = Enumerable
                .Range(0, width + families.Length)
                .Where(c => c < width ? sentence.Answers[c] : families[c - width].Any(q => sentence.Answers[q]))
                .ToList();
            columns.ForEach(column => answers[column]++);
            foreach (var feature in sentence.Features.Numbers)
            {
                everywhere[feature]++;
                foreach (var column in columns)
                    rates[(feature * _stride) + column]++;
            }
        }
        for (var cell = 0; cell < rates.Length; cell++)
        {
            var ratio =
                ((rates[cell] / (answers[cell % _stride] + 1)) + Smoothing) / ((everywhere[cell / _stride] / sentences.Length) + Smoothing);
            rates[cell] = schedule.Rate * (1 + (Boost * Math.Abs((float)StableMath.Log(ratio))));
        }
        return rates;
    }

    private float[] Scores(Row signs, float[] weights)
    {
        var scores = new float[_stride];
        var sums = AsVectors(scores);
        var rows = AsVectors(weights);
        for (var at = 0; at < signs.Numbers.Length; at++)
        {
            var value = signs.Values[at];
            for (var v = 0; v < sums.Length; v++)
                sums[v] += rows[(signs.Numbers[at] * sums.Length) + v] * value;
        }
        AddFamilies(scores);
        return scores;
    }

    private void AddFamilies(Span<float> row)
    {
        for (var family = 0; family < families.Length; family++)
            foreach (var question in families[family])
                row[question] += row[width + family];
    }

    private void Step(Sentence sentence, float[] weights, float[] squares, float[] rates)
    {
        var pulls = Scores(sentence.Features, weights);
        for (var q = 0; q < pulls.Length; q++)
        {
            var probability = q < width && sentence.IsKnown[q] ? (float)StableMath.Logistic(pulls[q]) : 0;
            pulls[q] = q < width && sentence.Answers[q] ? WeightOfAnswer * (1 - probability) : -probability;
        }
        if (Array.TrueForAll(pulls, pull => Math.Abs(pull) < 0.01))
            return;
        for (var family = 0; family < families.Length; family++)
            pulls[width + family] = families[family].Sum(question => pulls[question]) * WeightOfFamily;
        var (numbers, values) = sentence.Features;
        var pull = AsVectors(pulls);
        var rows = AsVectors(weights);
        var sums = AsVectors(squares);
        var rate = AsVectors(rates);
        for (var at = 0; at < numbers.Length; at++)
        {
            var value = values[at];
            for (int v = 0, cell = numbers[at] * pull.Length; v < pull.Length; v++, cell++)
            {
                var gradient = pull[v] * value;
                sums[cell] += gradient * gradient;
                rows[cell] += gradient * rate[cell] / Vector256.Sqrt(sums[cell]);
            }
        }
    }

    private static Span<Vector256<float>> AsVectors(float[] numbers) => MemoryMarshal.Cast<float, Vector256<float>>(numbers.AsSpan());

    private sealed record Sentence(int Document, Row Features, bool[] IsKnown, bool[] Answers);
}
