namespace Apparat.Studies;

/// <summary>
/// The log score of an interpretation: how likely its runs make each recorded fact. Half a count is added to every category, so that what
/// was never seen is unlikely but not impossible.
/// </summary>
/// <remarks>
/// The score is the average logarithm over the facts. They are correlated, so it is not a likelihood and a difference is not a Bayes
/// factor. Only the <see cref="ConfusionMatrix"/> shows how reliable a choice by score is.
/// </remarks>
internal sealed class AccountScore
{
    private const double Added = 0.5;
    private readonly double[][] _counts;
    private readonly double[] _totals;

    /// <summary>The account's counts.</summary>
    /// <param name="observables">What is looked at.</param>
    /// <param name="kinds">An array an observable: its kind in each run.</param>
    /// <param name="runs">Which of the runs count, by place.</param>
    public AccountScore(IReadOnlyList<Observable> observables, int[][] kinds, IReadOnlyList<int> runs)
    {
        _counts = [.. observables.Select(o => Enumerable.Repeat(Added, o.Kinds.Length).ToArray())];
        for (var o = 0; o < _counts.Length; o++)
        {
            foreach (var run in runs)
                _counts[o][kinds[o][run]]++;
        }
        _totals = [.. _counts.Select(c => c.Sum())];
    }

    /// <summary>How likely it makes a kind of an observable.</summary>
    public double Probability(int observable, int kind) => _counts[observable][kind] / _totals[observable];

    /// <summary>The mean logarithm, over observables, of how likely it makes a run; 0 at best.</summary>
    /// <param name="kindOf">The history's kind of each observable.</param>
    public double Of(Func<int, int> kindOf)
    {
        var sum = 0.0;
        for (var o = 0; o < _counts.Length; o++)
            sum += StableMath.Log(Probability(o, kindOf(o)));
        return _counts.Length == 0 ? double.NaN : sum / _counts.Length;
    }

    /// <summary>The same with the error of its counts, as if observables were counted apart.</summary>
    public Estimate Estimate(Func<int, int> kindOf)
    {
        if (_counts.Length == 0)
            return Model.Estimate.Undefined(0);
        var variance = 0.0;
        for (var o = 0; o < _counts.Length; o++)
        {
            var p = Probability(o, kindOf(o));
            variance += (1 - p) / (p * _totals[o]);
        }
        var n = (double)_counts.Length;
        return Model.Estimate.Normal(Of(kindOf), Math.Sqrt(variance) / n, (long)_totals[0]);
    }
}
