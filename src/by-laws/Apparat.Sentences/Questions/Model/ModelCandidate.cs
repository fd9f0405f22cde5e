namespace Apparat.Sentences;

/// <summary>One of the things between which a step of the reader chooses.</summary>
/// <param name="Value">The thing.</param>
/// <param name="Features">What speaks for or against it. Choices may share a part, which is then scored once.</param>
internal sealed record ModelCandidate<T>(T Value, params Features[] Features);

internal static class CandidateProbabilities
{
    /// <summary>The probability of each choice: a softmax of their scores.</summary>
    public static double[] Probabilities<T>(this Weights weights, IEnumerable<ModelCandidate<T>> choices)
    {
        var known = new Dictionary<Features, double>();
        return Softmax([.. choices.Select(choice => choice.Features.Sum(Score))]);

        double Score(Features part) => known.TryGetValue(part, out var score) ? score : known[part] = weights.Scores(part)[0];
    }

    public static double[] Softmax(double[] scores)
    {
        var most = scores.Max();
        var odds = Array.ConvertAll(scores, score => StableMath.Exp(score - most));
        var sum = odds.Sum();
        return Array.ConvertAll(odds, one => one / sum);
    }
}
