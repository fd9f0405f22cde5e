namespace Apparat.Studies;

/// <summary>
/// How far the first of two versions was necessary and sufficient for an outcome, from runs with the same random draws (Pearl 2009, chapter 9). The
/// estimates depend on how runs are paired; the bounds do not.
/// </summary>
/// <param name="Counts">In how many runs the outcome held in both versions, in one, in neither.</param>
public sealed record Necessity(PairedCounts Counts)
{
    private double P1 => (double)(Counts.Both + Counts.OnlyFirst) / Counts.Runs;
    private double P0 => (double)(Counts.Both + Counts.OnlySecond) / Counts.Runs;

    /// <summary>PN: of the runs in which it happened, the part in which it would not have happened in the second version.</summary>
    public Estimate Necessary => Proportion.Wilson(Counts.OnlyFirst, Counts.Both + Counts.OnlyFirst);

    /// <summary>PS: of the runs in which it did not happen in the second version, the part in which the first brings it about.</summary>
    public Estimate Sufficient => Proportion.Wilson(Counts.OnlyFirst, Counts.OnlyFirst + Counts.Neither);

    /// <summary>PNS: the part of all runs in which it happens in the first version and not in the second.</summary>
    public Estimate NecessaryAndSufficient => Proportion.Wilson(Counts.OnlyFirst, Counts.Runs);

    /// <summary>The part of all runs in which the first version prevents what the second brings about; above 0, monotonicity fails.</summary>
    public Estimate AntiCausal => Proportion.Wilson(Counts.OnlySecond, Counts.Runs);

    /// <summary>Bounds on PN that hold however runs are paired.</summary>
    public Bounds NecessaryBounds => TianPearl.Exogenous(P1, P0).Necessary;

    /// <summary>Bounds on PS that hold however runs are paired.</summary>
    public Bounds SufficientBounds => TianPearl.Exogenous(P1, P0).Sufficient;

    /// <summary>Bounds on PNS that hold however runs are paired.</summary>
    public Bounds NecessaryAndSufficientBounds => TianPearl.Exogenous(P1, P0).NecessaryAndSufficient;

    /// <summary>
    /// The fraction explained, 1 - P0/P1: the lower bound on PN before it is cut off at 0. Its interval is that of a ratio of paired
    /// proportions on the log scale (Nam and Blackwelder 2002); where the versions never differ, it reaches as far as Wilson's does for a
    /// count of 0. Undefined if either never happened.
    /// </summary>
    public Estimate FractionExplained
    {
        get
        {
            double first = Counts.Both + Counts.OnlyFirst,
                second = Counts.Both + Counts.OnlySecond;
            if (first == 0 || second == 0)
                return Estimate.Undefined(Counts.Runs);
            if (Counts.OnlyFirst + Counts.OnlySecond == 0)
                return Estimate.OfProportions(0, 0, Counts.Both);
            var ratio = second / first;
            var error = Math.Sqrt((Counts.OnlyFirst + Counts.OnlySecond) / (first * second));
            var spread = StableMath.Exp(Estimate.Z95 * error);
            return new(1 - ratio, 1 - (ratio * spread), 1 - (ratio / spread), ratio * error, Counts.Runs, IntervalKind.Normal);
        }
    }

    /// <summary>Why PN has no value, or null if it has one.</summary>
    public string? NecessaryUndefined =>
        Counts.Both + Counts.OnlyFirst == 0 ? NotDefined(Counts.Runs, "it never happened with the first version") : null;

    /// <summary>Why PS has no value, or null if it has one.</summary>
    public string? SufficientUndefined =>
        Counts.OnlyFirst + Counts.Neither == 0 ? NotDefined(Counts.Runs, "it always happened with the second version") : null;

    private static string NotDefined(long runs, string why) =>
        runs == 0
            ? "not defined: there are no runs"
            : string.Create(System.Globalization.CultureInfo.InvariantCulture, $"not defined: {why} in {runs} runs");
}
