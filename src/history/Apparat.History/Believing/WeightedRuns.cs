namespace Apparat.History;

/// <summary>The runs of one version, each weighted by how likely it makes the recorded votes (importance sampling).</summary>
internal sealed class WeightedRuns
{
    private const double Tail = 0.05;
    private readonly IReadOnlyList<RecordedVoteWonByHolder> _votes;
    private readonly double[][][] _forecasts;
    private readonly VoteLikelihood _odds;
    private readonly double[] _weights;

    /// <summary>The forecasts go by run, then by vote.</summary>
    public WeightedRuns(IReadOnlyList<RecordedVoteWonByHolder> votes, double[][][] forecasts, VoteLikelihood odds)
    {
        (_votes, _forecasts, _odds) = (votes, forecasts, odds);
        var logs = Array.ConvertAll(forecasts, run => votes.Select((vote, v) => odds.LogLikelihood(vote, run[v])).Sum());
        var best = logs.Max();
        var likelihoods = Array.ConvertAll(logs, log => StableMath.Exp(log - best));
        var all = likelihoods.Sum();
        _weights = Array.ConvertAll(likelihoods, likelihood => likelihood / all);
        Fit = best + StableMath.Log(all / logs.Length);
    }

    /// <summary>The logarithm of the average likelihood.</summary>
    public double Fit { get; }

    /// <summary>To how many runs of equal weight they amount.</summary>
    public double EffectiveRuns => 1 / _weights.Sum(w => w * w);

    /// <summary>What becomes of a vote in the same runs without the powers.</summary>
    public ForecastWithoutPowers Without(int vote, double[][][] forecasts)
    {
        var (showdown, even) = (_votes[vote], 1.0 / _weights.Length);
        var (fails, failsEvenly) = (0.0, 0.0);
        var (counts, countsEvenly) = (new double[showdown.Others + 1], new double[showdown.Others + 1]);
        for (var run = 0; run < _weights.Length; run++)
        {
            // The meeting's own luck is the same in both, and was good enough with the powers.
            var (with, without) = (_odds.Fails(showdown, _forecasts[run][vote][0]), _odds.Fails(showdown, forecasts[run][vote][0]));
            var turns = without > with ? (without - with) / (1 - with) : 0;
            (fails, failsEvenly) = (fails + (_weights[run] * turns), failsEvenly + (even * turns));
            var chances = _odds.Counts(showdown.Others, forecasts[run][vote][0]);
            Lanes.AddScaled(counts, _weights[run], chances);
            Lanes.AddScaled(countsEvenly, even, chances);
        }
        return new(Forecast(showdown, fails, counts), Forecast(showdown, failsEvenly, countsEvenly));
    }

    private static VoteForecast Forecast(RecordedVoteWonByHolder vote, double fails, double[] counts) =>
        new(Math.Round(fails, 4), vote.Sure + Quantile(counts, Tail), vote.Sure + Quantile(counts, 1 - Tail));

    private static int Quantile(double[] chances, double share)
    {
        var count = 0;
        while (count < chances.Length - 1 && (share -= chances[count]) > 0)
            count++;
        return count;
    }
}
