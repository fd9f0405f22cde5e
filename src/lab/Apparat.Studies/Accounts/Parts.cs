namespace Apparat.Studies;

/// <summary>A measure on the last day, sorted into the quintiles of the runs.</summary>
internal sealed record Parts : Observable
{
    private const int Fifths = 5;
    private readonly ImmutableArray<double> _cuts;

    /// <summary>A measure of a person, or of a body by way of any person.</summary>
    public Parts(Measure measure, Person person, Rows rows)
        : this(measure, person, CutsOf(ColumnName.Of(measure, person), rows)) { }

    private Parts(Measure measure, Person person, ImmutableArray<double> cuts)
        : base(
            measure.IsOfNobody ? measure.Name.Replace('_', ' ') : $"{measure.Name.Replace('_', ' ')} of {person.Name}",
            [ColumnName.Of(measure, person)],
            KindsOf(cuts)
        ) => _cuts = cuts;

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

    private static ImmutableArray<string> KindsOf(ImmutableArray<double> cuts) =>
        cuts.IsEmpty ? ["any"] : [Invariant($"at most {cuts[0]:0.##}"), .. cuts.Select(c => Invariant($"above {c:0.##}"))];
}
