using System.Diagnostics.CodeAnalysis;
using Table = (
    System.Collections.Immutable.ImmutableArray<Apparat.Simulation.Column> Columns,
    double[][] Values,
    System.Collections.Immutable.ImmutableArray<Apparat.Model.Fingerprint> Fingerprints,
    System.Collections.Immutable.ImmutableArray<Apparat.Simulation.Series> Series
);

namespace Apparat.Studies;

/// <summary>The runs that a node saves at a time, and so the most that it can lose.</summary>
/// <param name="Key">Depends only on the build and the runs, so that results are found again however the work was divided.</param>
/// <param name="Plan">The runs.</param>
[RequiresUnreferencedCode(ObjectGraphSerialiser.Reflects), RequiresDynamicCode(ObjectGraphSerialiser.Reflects)]
internal sealed record RunBatch(string Key, EnsemblePlan Plan)
{
    private const int MostRuns = 100;

    public int Runs => Plan.Numbers.Length;

    /// <summary>The batches of a plan. The change is applied here, and what only readers and reports need stays behind.</summary>
    public static RunBatch[] Of(EnsemblePlan plan, Fingerprint key)
    {
        var applied = plan with { Scenario = plan.World with { Lexicon = null, Sources = [] }, Change = null };
        return
        [
            .. plan.Numbers.Chunk(MostRuns).Select((numbers, i) => new RunBatch($"{key}/{i}", applied with { Numbers = [.. numbers] })),
        ];
    }

    public static byte[] WriteSlice(IEnumerable<RunBatch> slice, ObjectGraphSerialiser data) =>
        data.Write(slice.Select(b => (b.Key, b.Plan)).ToArray());

    public static IEnumerable<RunBatch> ReadSlice(byte[] bytes, ObjectGraphSerialiser data) =>
        data.Read<(string Key, EnsemblePlan Plan)[]>(bytes).Select(b => new RunBatch(b.Key, b.Plan));

    public static byte[] WriteResult(Ensemble result, ObjectGraphSerialiser data) =>
        data.Write<Table>((result.Columns, [.. result.Columns.Select(c => result[c.Name].ToArray())], result.Fingerprints, result.Series));

    /// <summary>This batch's rows of the table of a whole plan.</summary>
    public Ensemble ReadResult(byte[] bytes, ObjectGraphSerialiser data, EnsemblePlan whole, bool isComplete)
    {
        var table = data.Read<Table>(bytes);
        return new(whole, Plan.Numbers, table.Columns, table.Values, table.Fingerprints, table.Series, isComplete);
    }
}
