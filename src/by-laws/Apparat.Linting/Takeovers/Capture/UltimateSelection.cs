namespace Apparat.Linting;

/// <summary>
/// Who ultimately selects each node, when every chooser is traced back to their own choosers: the absorption matrix (I-Q)^-1 R.
/// </summary>
internal sealed class UltimateSelection
{
    private readonly SortedList<int, double>[] _ends;

    private UltimateSelection(SelectionMatrix matrix, SelectionCircles circles)
    {
        Matrix = matrix;
        _ends = new SortedList<int, double>[matrix.Size];
        foreach (var group in circles.All)
        {
            if (matrix.IsRoot(group[0]))
                _ends[group[0]] = new() { [group[0]] = 1 };
            // Who is chosen by one alone is chosen as that one is.
            else if (group.Length == 1 && matrix.ChoosersOf(group[0]) is [{ Share: 1 } only] && only.Node != group[0])
                _ends[group[0]] = _ends[only.Node];
            else
            {
                var ends = circles.EndsOf(group[0], chooser => _ends[chooser]);
                for (var i = 0; i < group.Length; i++)
                    _ends[group[i]] = ends[i];
            }
        }
    }

    /// <summary>The matrix it was worked out from.</summary>
    public SelectionMatrix Matrix { get; }

    /// <summary>Works it out for every node.</summary>
    public static UltimateSelection Of(SelectionMatrix matrix) => new UltimateSelection(matrix, new SelectionCircles(matrix));

    /// <summary>The same where the groups are known.</summary>
    internal static UltimateSelection Of(SelectionMatrix matrix, SelectionCircles circles) => new(matrix, circles);

    /// <summary>The roots that select a share of a node, in the order of the charter.</summary>
    public IEnumerable<(int Root, double Share)> RootsOf(int node) =>
        _ends[node].Where(e => e.Key != Matrix.Size).Select(e => (e.Key, e.Value));

    /// <summary>Share in [0,1] that comes from outside the charter: lot, branches, what provisions do not decide.</summary>
    public double ByOutside(int node) => _ends[node].GetValueOrDefault(Matrix.Size);

    /// <summary>Share in [0,1] that roots and outside select together.</summary>
    public double Exogenous(int node) => Math.Clamp(_ends[node].Values.Sum(), 0, 1);

    /// <summary>Share in [0,1] that nobody outside ever selects: the self-perpetuating part.</summary>
    public double SelfPerpetuating(int node) => 1 - Exogenous(node);
}
