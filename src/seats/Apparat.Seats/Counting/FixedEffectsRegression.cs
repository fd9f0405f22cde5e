namespace Apparat.Seats;

/// <summary>One ballot in a regression. Votes and people are numbered from 0, without gaps.</summary>
internal readonly record struct RegressionBallot(int Vote, int Person, bool X, bool Y, bool Z = false);

/// <summary>A difference of shares with its 95% interval. The factor is its standard error over the one for independent ballots.</summary>
internal sealed record ShareGapEstimate(double Value, double Low, double High, double StandardError, double? Factor);

/// <summary>Least squares of y on x, with an effect for each vote, each person, both or neither. The interval is clustered by person.</summary>
internal sealed class FixedEffectsRegression(RegressionBallot[] ballots, bool perVote, bool perPerson)
{
    private const double Tolerance = 1e-16;
    private const int MostForJackknife = 2_000_000;

    private readonly int[] _inVote = Sizes(ballots, b => perVote ? b.Vote : 0);
    private readonly int[] _ofPerson = Sizes(ballots, b => b.Person);

    /// <summary>Null if the effects leave no variation in x.</summary>
    /// <param name="withZ">Whether to hold z constant too.</param>
    public ShareGapEstimate? Slope(bool withZ = false)
    {
        var (x, y) = (Residuals(b => b.X), Residuals(b => b.Y));
        if (withZ && Residuals(b => b.Z) is var z && Dot(z, z) is > 1e-6 and var spread)
        {
            var (inX, inY) = (Dot(z, x) / spread, Dot(z, y) / spread);
            for (var i = 0; i < z.Length; i++)
                (x[i], y[i]) = (x[i] - (inX * z[i]), y[i] - (inY * z[i]));
        }
        var (variation, people) = (Dot(x, x), _ofPerson.Length);
        if (variation < 1e-6 || people < 2)
            return null;
        var slope = Dot(x, y) / variation;
        var scores = ByPerson(i => x[i] * (y[i] - (slope * x[i])));
        var error = Math.Sqrt(Dot(scores, scores) * people / (people - 1)) / variation;
        var reach = Student975(people - 1) * error;
        var unclustered = Math.Sqrt(((Dot(y, y) / variation) - (slope * slope)) / (ballots.Length - 1));
        return new(slope, slope - reach, slope + reach, error, unclustered > 1e-6 ? error / unclustered : null);
    }

    /// <summary>The standard error from leaving out one person at a time; null if that takes too long, or leaves no variation.</summary>
    public double? JackknifeError()
    {
        var people = _ofPerson.Length;
        if ((long)people * ballots.Length > MostForJackknife)
            return null;
        var slopes = Enumerable
            .Range(0, people)
            .Select(left => new FixedEffectsRegression(Without(left), perVote, perPerson).Slope()?.Value)
            .ToList();
        return slopes.Contains(null) || slopes.Average() is not { } mean
            ? null
            : Math.Sqrt(slopes.Sum(slope => (slope!.Value - mean) * (slope.Value - mean)) * (people - 1) / people);

        RegressionBallot[] Without(int left) =>
            [.. ballots.Where(b => b.Person != left).Select(b => b.Person < left ? b : b with { Person = b.Person - 1 })];
    }

    // The quantile of Student's t (Abramowitz and Stegun 26.7.5), right to four places from 9 degrees of freedom on.
    private static double Student975(double freedom)
    {
        const double z = Estimate.Z95,
            s = z * z;
        const double first = z * (s + 1) / 4;
        const double second = z * ((((5 * s) + 16) * s) + 3) / 96;
        const double third = z * ((((((3 * s) + 19) * s) + 17) * s) - 15) / 384;
        return z + ((first + ((second + (third / freedom)) / freedom)) / freedom);
    }

    private static int[] Sizes(RegressionBallot[] all, Func<RegressionBallot, int> number)
    {
        var sizes = new int[all.Max(number) + 1];
        foreach (var ballot in all)
            sizes[number(ballot)]++;
        return sizes;
    }

    private static double Dot(double[] a, double[] b)
    {
        var sum = 0.0;
        for (var i = 0; i < a.Length; i++)
            sum += a[i] * b[i];
        return sum;
    }

    // The people's effects come from conjugate gradients, which need few passes even where terms overlap in a long chain.
    private double[] Residuals(Func<RegressionBallot, bool> isOne)
    {
        var values = Array.ConvertAll(ballots, b => isOne(b) ? 1.0 : 0);
        Centre(values);
        var (direction, change, before) = (new double[_ofPerson.Length], new double[ballots.Length], 1.0);
        for (var pass = 0; perPerson && pass < (2 * _ofPerson.Length) + 10; pass++)
        {
            var sums = ByPerson(i => values[i]);
            double[] means = [.. sums.Select((sum, person) => sum / _ofPerson[person])];
            var left = Dot(sums, means);
            if (left <= Tolerance * ballots.Length)
                break;
            for (var person = 0; person < direction.Length; person++)
                direction[person] = means[person] + (left / before * direction[person]);
            for (var i = 0; i < change.Length; i++)
                change[i] = direction[ballots[i].Person];
            Centre(change);
            var step = left / Dot(change, change);
            for (var i = 0; i < values.Length; i++)
                values[i] -= step * change[i];
            before = left;
        }
        return values;
    }

    // Subtracts the mean of each vote, or of all ballots.
    private void Centre(double[] values)
    {
        var sums = new double[_inVote.Length];
        for (var i = 0; i < values.Length; i++)
            sums[perVote ? ballots[i].Vote : 0] += values[i];
        for (var i = 0; i < values.Length; i++)
        {
            var vote = perVote ? ballots[i].Vote : 0;
            values[i] -= sums[vote] / _inVote[vote];
        }
    }

    private double[] ByPerson(Func<int, double> value)
    {
        var sums = new double[_ofPerson.Length];
        for (var i = 0; i < ballots.Length; i++)
            sums[ballots[i].Person] += value(i);
        return sums;
    }
}
