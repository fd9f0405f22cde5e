namespace Apparat.Runs;

/// <summary>Probabilities of causation: necessary, sufficient, both.</summary>
/// <param name="Necessary">PN.</param>
/// <param name="Sufficient">PS.</param>
/// <param name="NecessaryAndSufficient">PNS.</param>
internal readonly record struct Causation<T>(T Necessary, T Sufficient, T NecessaryAndSufficient);

/// <summary>
/// Bounds on probabilities of causation from P1 = P(Y | do x), P0 = P(Y | do x') and, where X was observed and not set, observed
/// frequencies (Tian and Pearl 2000). A simulator sets X itself and needs the exogenous form alone; the others are there because the
/// published tables to which it is held have them.
/// </summary>
internal static class TianPearl
{
    /// <summary>From interventions alone, X being set by us.</summary>
    public static Causation<Bounds> Exogenous(double p1, double p0) =>
        new(Bounds.Of(p1 - p0, 1 - p0, p1), Bounds.Of(p1 - p0, p1, 1 - p0), new(Math.Max(0, p1 - p0), Math.Min(p1, 1 - p0)));
}
