namespace Apparat.Simulation;

/// <summary>The absolute Banzhaf power of one member among equals who decide by simple majority, kept for bodies up to a size.</summary>
internal sealed class BanzhafTable(int most)
{
    private readonly double[] _known = new double[most + 1];

    /// <summary>The power, in [0,1], of one of n members.</summary>
    public double Of(int n)
    {
        if (n >= _known.Length)
            return WorkOut(n);
        // Worked out on first use. Two threads that ask at once get the same value, so no lock is needed.
        if (_known[n] == 0)
            _known[n] = WorkOut(n);
        return _known[n];
    }

    // C(n-1, floor(n/2)) / 2^(n-1): a member is decisive if the others split as evenly as a simple majority needs.
    private static double WorkOut(int n)
    {
        if (n <= 1)
            return 1;
        var p = 1.0;
        var k = n / 2;
        for (var i = 1; i <= n - 1; i++)
            p *= 0.5 * (i <= n - 1 - k ? (double)(k + i) / i : 1);
        return p;
    }
}
