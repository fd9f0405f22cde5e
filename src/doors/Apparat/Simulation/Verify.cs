using System.Text.Json.Nodes;

namespace Apparat;

/// <summary>The result of repeating the runs of a results folder.</summary>
/// <param name="Runs">How many runs were simulated again.</param>
/// <param name="Stated">The fingerprint the folder states.</param>
/// <param name="Played">The fingerprint of the runs simulated again.</param>
/// <param name="Differences">What differs, the first of it; empty if nothing does.</param>
/// <param name="Count">How much differs in all.</param>
/// <param name="MadeBy">The program that made the folder, if it is another than this; null if it is the same.</param>
/// <param name="IsComplete">False if it was cancelled: what was simulated until then is what was compared.</param>
public sealed record Verification(
    long Runs,
    Fingerprint Stated,
    Fingerprint Played,
    ImmutableArray<string> Differences,
    long Count,
    string? MadeBy,
    bool IsComplete
)
{
    /// <summary>Whether all of it is as the folder says.</summary>
    public bool Holds => IsComplete && Count == 0;

    /// <summary>True if the folder has another results version: its runs can then differ although nothing is damaged.</summary>
    public bool HasOtherResultsVersion { get; init; }
}

/// <summary>Simulates the plan of a result folder again, in memory, and compares every number with those in its files.</summary>
public static class Verify
{
    /// <summary>Checks a result folder against the scenario and plan it keeps.</summary>
    /// <exception cref="ResultException">It is no result folder, or a file in it is damaged.</exception>
    public static async Task<Verification> Run(
        string folder,
        int threads = 0,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        var order = ResultFolder.Reading(folder, ResultFolder.Plan, plan => RunOrder.Read(folder, plan));
        var made = ResultFolder.ReadJson(folder, ResultFolder.Provenance);
        var changes = order.Changes();
        var retired = ResultFolder.Reading(folder, ResultFolder.Columns, json => new ColumnsOfRetiredParameters(
            json,
            order.Source.Scenario
        ));
        var kept = retired.OtherColumns;
        var columns = ResultColumns.Of(order, changes).NamedAs(kept);
        var check = new ResultTableVerifier(folder, columns, retired, isReworded: Other(made) is not null);
        var complete = ResultFolder.Reading(folder, ResultFolder.Provenance, p => p["is_complete"]!.GetValue<bool>());
        var stated = ResultFolder.Reading(folder, ResultFolder.Provenance, p => Fingerprint.Parse(p["fingerprint"]!.GetValue<string>()));
        // Where a run was cancelled or stopped at its precision, the table says which runs there are.
        var only = complete && order.Until is null ? [] : await Numbers(folder, columns.Keys, changes.Length, cancel).ConfigureAwait(false);
        var sameColumns = JsonNode.DeepEquals(ResultColumns.WithoutMeanings(kept), ResultColumns.WithoutMeanings(columns.ToJson()));
        // Another model draws other parameters, so its tables cannot be laid beside ours.
        var comparable = sameColumns || HasOurResults(made);
        if (!comparable)
            check.Differs(
                $"{ResultFolder.Columns}: {Other(made)} has other parameters than this model, so only the fingerprint was compared"
            );
        else if (!sameColumns)
            check.Differs($"{ResultFolder.Columns}: these are not the columns that this program writes for these runs");
        var summary = await Simulate
            .Play(
                order with
                {
                    Until = null,
                },
                changes,
                columns,
                only,
                comparable ? check : null,
                new LocalRunner(threads),
                threads,
                progress,
                cancel
            )
            .ConfigureAwait(false);
        if (summary.IsComplete && comparable)
            await check.Finish().ConfigureAwait(false);
        await check.DisposeAsync().ConfigureAwait(false);
        if (summary.IsComplete && summary.Fingerprint != stated)
            check.Differs($"{ResultFolder.Provenance}: the fingerprint is {stated} in the folder but {summary.Fingerprint} when repeated");
        return new(summary.Runs, stated, summary.Fingerprint, [.. check.Differences], check.Count, Other(made), summary.IsComplete)
        {
            HasOtherResultsVersion = !HasOurResults(made),
        };
    }

    private static bool HasOurResults(JsonObject made) => made["results_version"]?.ToString() == Invariant($"{ProgramVersion.Results}");

    private static string? Other(JsonObject made) =>
        made["program"]?.ToString() == ProgramVersion.Program && HasOurResults(made)
            ? null
            : $"Apparat {made["program"]}, results version {made["results_version"]}";

    private static async Task<ImmutableArray<ImmutableArray<int>>> Numbers(string folder, int keys, int points, CancellationToken cancel)
    {
        var columns = ResultFolder.Reading(folder, ResultFolder.Columns, json => ResultColumns.Read(json)[ResultColumns.Runs]);
        var numbers = Enumerable.Range(0, points).Select(_ => ImmutableArray.CreateBuilder<int>()).ToArray();
        await foreach (var rows in ParquetTable.Read(Path.Combine(folder, "runs.parquet"), columns, cancel).ConfigureAwait(false))
        {
            for (var row = 0; row < rows.Count; row++)
            {
                var point = keys == 1 ? 0 : (int)rows.Number(0, row) - 1;
                var number = rows.Number(keys - 1, row);
                if (point < 0 || point >= points || !(number >= 0 && number < int.MaxValue))
                    throw new ResultException($"{folder}/runs.parquet is damaged: a row names no run of the plan.", damaged: true);
                numbers[point].Add((int)number);
            }
        }
        return [.. numbers.Select(n => n.Order().Distinct().ToImmutableArray())];
    }
}
