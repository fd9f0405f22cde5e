namespace Apparat.Model;

/// <summary>
/// A belief about a number. Sampling is always the quantile of a uniform draw, so that the same draw gives corresponding values in every
/// version.
/// </summary>
public abstract record Distribution
{
    /// <summary>The value below which a share u of the belief lies, u in (0,1).</summary>
    public abstract double Quantile(double u);

    /// <summary>Its mean.</summary>
    public abstract double Mean { get; }

    /// <summary>Least possible value; may be minus infinity.</summary>
    public abstract double Low { get; }

    /// <summary>Greatest possible value; may be infinity.</summary>
    public abstract double High { get; }

    /// <summary>As a scenario file writes it.</summary>
    public abstract string Notation { get; }

    /// <inheritdoc/>
    public sealed override string ToString() => Notation;

    /// <summary>A number as scenario files write it.</summary>
    protected static string N(double value) => value.ToString("0.############", System.Globalization.CultureInfo.InvariantCulture);
}

/// <summary>A plain number.</summary>
internal sealed record Fixed(double Value) : Distribution
{
    public override double Quantile(double u) => Value;

    public override double Mean => Value;

    public override double Low => Value;

    public override double High => Value;

    public override string Notation => N(Value);
}

/// <summary>Anywhere between two numbers, written <c>0.25..0.5</c>.</summary>
internal sealed record Uniform(double From, double To) : Distribution
{
    public override double Quantile(double u) => From + (u * (To - From));

    public override double Mean => 0.5 * (From + To);

    public override double Low => From;

    public override double High => To;

    public override string Notation => $"{N(From)}..{N(To)}";
}

/// <summary>Bell-shaped, written <c>normal(0, 1)</c>.</summary>
internal sealed record Normal(double Centre, double Spread) : Distribution
{
    public override double Quantile(double u) => Centre + (Spread * StableMath.NormalQuantile(u));

    public override double Mean => Centre;

    public override double Low => double.NegativeInfinity;

    public override double High => double.PositiveInfinity;

    public override string Notation => $"normal({N(Centre)}, {N(Spread)})";
}

/// <summary>Positive, bell-shaped in its logarithm, written <c>lognormal(median, spread)</c>.</summary>
internal sealed record LogNormal(double Median, double Sigma) : Distribution
{
    public override double Quantile(double u) => Median * StableMath.Exp(Sigma * StableMath.NormalQuantile(u));

    public override double Mean => Median * StableMath.Exp(0.5 * Sigma * Sigma);

    public override double Low => 0;

    public override double High => double.PositiveInfinity;

    public override string Notation => $"lognormal({N(Median)}, {N(Sigma)})";
}

/// <summary>A share between 0 and 1, written <c>beta(6, 3)</c>.</summary>
internal sealed record Beta(double A, double B) : Distribution
{
    public override double Quantile(double u) => StableMath.InverseIncompleteBeta(u, A, B);

    public override double Mean => A / (A + B);

    public override double Low => 0;

    public override double High => 1;

    public override string Notation => $"beta({N(A)}, {N(B)})";
}

/// <summary>Another belief kept within bounds, written <c>normal(0, 1) within -1..1</c>.</summary>
internal sealed record Truncated(Distribution Inner, double From, double To) : Distribution
{
    public override double Quantile(double u) => Math.Clamp(Inner.Quantile(u), From, To);

    /// <remarks>The mean of its quantiles at 10,000 midpoints.</remarks>
    public override double Mean
    {
        get
        {
            const int points = 10_000;
            var sum = 0.0;
            for (var i = 0; i < points; i++)
                sum += Quantile((i + 0.5) / points);
            return sum / points;
        }
    }

    public override double Low => Math.Max(From, Inner.Low);

    public override double High => Math.Min(To, Inner.High);

    public override string Notation => $"{Inner.Notation} within {N(From)}..{N(To)}";
}
