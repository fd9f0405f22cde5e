namespace Apparat.History;

/// <summary>How likely counts and ballots are, given a run's forecast: the mean chance of a yes, then that of each named voter.</summary>
/// <param name="Correlation">Between two votes of one meeting. People hear the same speeches, so counts are beta-binomial.</param>
internal sealed record VoteLikelihood(double Correlation = 0.03)
{
    // Nobody is certain.
    private const double Least = 1e-3;

    /// <summary>The chance of each number of yes votes, from none to all.</summary>
    public double[] Counts(int voters, double mean)
    {
        var (p, size) = (Math.Clamp(mean, Least, 1 - Least), (1 / Correlation) - 1);
        var (a, b) = (p * size, (1 - p) * size);
        var chances = new double[voters + 1];
        chances[0] = 1;
        for (var i = 0; i < voters; i++)
            chances[0] *= (b + i) / (size + i);
        for (var k = 0; k < voters; k++)
            chances[k + 1] = chances[k] * (voters - k) * (a + k) / ((k + 1) * (b + voters - k - 1));
        return chances;
    }

    public double Fails(RecordedVoteWonByHolder vote, double mean) =>
        Math.Min(1, Counts(vote.Others, mean).Take(Math.Max(0, vote.Needed - vote.Sure)).Sum());

    /// <summary>The logarithm of the chance of what is recorded.</summary>
    public double LogLikelihood(RecordedVoteWonByHolder vote, double[] forecast)
    {
        var count = vote.Count is var (yes, of) ? Counts(of, forecast[0])[yes] : 1 - Fails(vote, forecast[0]);
        return StableMath.Log(Math.Max(1e-300, count)) + OfNames(vote, forecast);
    }

    // That just these people said yes, given how many of them did.
    private static double OfNames(RecordedVoteWonByHolder vote, double[] forecast)
    {
        var (log, counts) = (0.0, new double[vote.Ballots.Length + 1]);
        counts[0] = 1;
        for (var i = 0; i < vote.Ballots.Length; i++)
        {
            var p = Math.Clamp(forecast[i + 1], Least, 1 - Least);
            log += StableMath.Log(vote.Ballots[i].IsYes ? p : 1 - p);
            for (var k = i + 1; k >= 0; k--)
                counts[k] = (counts[k] * (1 - p)) + (k > 0 ? counts[k - 1] * p : 0);
        }
        return Math.Min(0, log - StableMath.Log(Math.Max(1e-300, counts[vote.Ballots.Count(b => b.IsYes)])));
    }
}
