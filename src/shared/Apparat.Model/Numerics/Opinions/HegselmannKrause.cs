namespace Apparat.Model;

/// <summary>
/// Opinions that heed only those near them: each moves to the mean of all within a bound, itself included (Hegselmann and Krause 2002).
/// </summary>
internal static class HegselmannKrause
{
    /// <summary>Distances this close to the bound count as within it, so that evenly spaced opinions do not depend on rounding.</summary>
    public const double Tolerance = 1e-12;

    /// <summary>One synchronous step.</summary>
    /// <param name="now">Where each stands.</param>
    /// <param name="bound">How far one still heeds another, included.</param>
    /// <param name="next">Where each stands next.</param>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public static void Step(ReadOnlySpan<double> now, double bound, Span<double> next)
    {
        if (now.Length != next.Length)
            throw new ArgumentException("One place for each opinion.", nameof(next));
        for (var i = 0; i < now.Length; i++)
        {
            var sum = 0.0;
            var n = 0;
            for (var j = 0; j < now.Length; j++)
            {
                if (Math.Abs(now[j] - now[i]) > bound + Tolerance)
                    continue;
                sum += now[j];
                n++;
            }
            next[i] = n == 0 ? now[i] : sum / n;
        }
    }
}
