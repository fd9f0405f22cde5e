namespace Apparat.Studies;

/// <summary>A measure on the last day, sorted into the quintiles of the runs.</summary>
internal sealed record Parts : Observable
{
    private const int Fifths = 5;
    private readonly ImmutableArray<double> _cuts;

    /// <summary>A measure of a person, or of a body by way of any person.</summary>
    public Parts(Measure measure, Person person, Rows rows)
        : base([ColumnName.Of(measure, person)]) => _cuts = CutsOf(Columns[0], rows);

    public override int KindOf(ReadOnlySpan<double> values)
    {
        var kind = 0;
        while (kind < _cuts.Length && values[0] > _cuts[kind])
            kind++;
        return kind;
    }

    private static ImmutableArray<double> CutsOf(string column, Rows rows)
    {
        var all = rows[column].Where(v => !double.IsNaN(v)).Order().ToArray();
        if (all.Length == 0)
            return [];
        return
        [
            .. Enumerable
                .Range(1, Fifths - 1)
                .Select(k => all[Math.Min(all.Length - 1, k * all.Length / Fifths)])
                .Distinct()
                .Where(cut => cut < all[^1]),
        ];
    }
}
