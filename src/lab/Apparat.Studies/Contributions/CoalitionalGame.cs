using System.Numerics;

namespace Apparat.Studies;

/// <summary>
/// A value for every set of factors, and the contributions that follow from it. Sets are bit masks: bit i is factor i. Shapley 1953; Owen
/// 1977; interaction indices Grabisch and Roubens 1999.
/// </summary>
/// <param name="Values">One value a set, 2^k of them, the empty set first.</param>
internal sealed record CoalitionalGame(ImmutableArray<double> Values)
{
    /// <summary>How many factors.</summary>
    public int Factors => BitOperations.Log2((uint)Values.Length);

    /// <summary>The game of a rule that says what a set is worth.</summary>
    public static CoalitionalGame Of(int factors, Func<int, double> value) => new([.. Enumerable.Range(0, 1 << factors).Select(value)]);

    /// <summary>The Shapley interaction index of a set of factors.</summary>
    public double ShapleyInteraction(int set)
    {
        var size = BitOperations.PopCount((uint)set);
        var sum = 0.0;
        for (var outside = 0; outside < Values.Length; outside++)
        {
            if ((outside & set) == 0)
                sum += Weight(BitOperations.PopCount((uint)outside)) * Derivative(set, outside);
        }
        return sum;

        double Weight(int others) => Factorial(Factors - others - size) * Factorial(others) / Factorial(Factors - size + 1);
    }

    /// <summary>The discrete derivative: the alternating sum over the parts of a set, all else as in <paramref name="outside"/>.</summary>
    private double Derivative(int set, int outside)
    {
        var sum = 0.0;
        for (var part = set; ; part = (part - 1) & set)
        {
            var sign = (BitOperations.PopCount((uint)(set ^ part)) & 1) == 0 ? 1 : -1;
            sum += sign * Values[outside | part];
            if (part == 0)
                return sum;
        }
    }

    internal static double Factorial(int n)
    {
        var product = 1.0;
        for (var i = 2; i <= n; i++)
            product *= i;
        return product;
    }
}
