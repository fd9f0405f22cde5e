namespace Apparat.Model;

/// <summary>
/// Opinions that give way to those of others but stay anchored where they began (Friedkin and Johnsen 1999):
/// x(t+1) = A W x(t) + (I - A) x(0), with susceptibilities A in [0,1] and weights W whose rows sum to 1.
/// </summary>
internal static class FriedkinJohnsen
{
    /// <summary>Some steps, in place, of people who all listen alike: to the mean of all, weighted by how much each counts.</summary>
    /// <param name="weights">How much each counts, not negative.</param>
    /// <param name="susceptibility">How far all give way, in [0,1].</param>
    /// <param name="first">Where each began.</param>
    /// <param name="positions">Where each stands, before and after.</param>
    /// <param name="steps">How many, at least 1: as fast as one, since only what is heard changes from step to step.</param>
    /// <exception cref="ArgumentException">The spans differ in length.</exception>
    public static void StepTogether(
        ReadOnlySpan<double> weights,
        double susceptibility,
        ReadOnlySpan<double> first,
        Span<double> positions,
        int steps = 1
    )
    {
        if (weights.Length != positions.Length || first.Length != positions.Length)
            throw new ArgumentException("One weight and one first position a person.", nameof(weights));
        var all = Lanes.Sum(weights);
        if (all <= 0)
            return;
        var heard = Lanes.Sum(weights, positions) / all;
        var began = steps > 1 ? Lanes.Sum(weights, first) / all : 0;
        for (var step = 1; step < steps; step++)
            heard = (susceptibility * heard) + ((1 - susceptibility) * began);
        Lanes.Scale(first, 1 - susceptibility, positions);
        Lanes.Add(positions, susceptibility * heard);
    }
}
