namespace Apparat.Model;

/// <summary>Weighted least squares with a small penalty on the slopes, so that predictors may be constant or repeat one another.</summary>
internal sealed class RidgeRegression
{
    // For predictors whose standard deviation under the prior is 1.
    private const double Penalty = 0.01;

    // Each predictor less its mean, times the row's share of the weight: its product with a column is their covariance.
    private readonly double[][] _weighted;
    private readonly double[,] _cholesky;

    public RidgeRegression(double[][] predictors, double[] weights)
    {
        var total = weights.Sum();
        _weighted = Array.ConvertAll(predictors, Weighted);
        _cholesky = new double[predictors.Length, predictors.Length];
        for (var i = 0; i < predictors.Length; i++)
        {
            for (var j = 0; j <= i; j++)
            {
                var rest = Covariance(i, predictors[j]);
                for (var k = 0; k < j; k++)
                    rest -= _cholesky[i, k] * _cholesky[j, k];
                _cholesky[i, j] = i == j ? Math.Sqrt(rest + Penalty) : rest / _cholesky[j, j];
            }
        }

        double[] Weighted(double[] column)
        {
            var mean = new WeightedSample(column, weights).Mean;
            return [.. column.Zip(weights, (x, w) => (x - mean) * w / total)];
        }
    }

    public double[] Slopes(double[] values)
    {
        var slopes = new double[_weighted.Length];
        for (var i = 0; i < slopes.Length; i++)
        {
            slopes[i] = Covariance(i, values);
            for (var k = 0; k < i; k++)
                slopes[i] -= _cholesky[i, k] * slopes[k];
            slopes[i] /= _cholesky[i, i];
        }
        for (var i = slopes.Length - 1; i >= 0; i--)
        {
            for (var k = i + 1; k < slopes.Length; k++)
                slopes[i] -= _cholesky[k, i] * slopes[k];
            slopes[i] /= _cholesky[i, i];
        }
        return slopes;
    }

    public double ExplainedVariance(double[] values) => Slopes(values).Select((slope, i) => slope * Covariance(i, values)).Sum();

    private double Covariance(int predictor, double[] values)
    {
        var (sum, weighted) = (0.0, _weighted[predictor]);
        for (var row = 0; row < values.Length; row++)
            sum += weighted[row] * values[row];
        return sum;
    }
}
