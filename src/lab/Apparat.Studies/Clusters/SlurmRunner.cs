using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Apparat.Studies;

/// <summary>
/// Runs plans as Slurm job arrays. It submits the batches that have no result in the shared folder, whenever no array is working on them. That
/// one rule covers the first start, a restart, and tasks that ran out of time.
/// </summary>
/// <param name="slurm">The cluster.</param>
/// <param name="folder">This command's own folder, which all nodes share.</param>
/// <param name="script">The job script.</param>
/// <param name="say">Tells the user.</param>
[RequiresUnreferencedCode(ObjectGraphSerialiser.Reflects), RequiresDynamicCode(ObjectGraphSerialiser.Reflects)]
internal sealed class SlurmRunner(SlurmClient slurm, string folder, string script, Action<string> say) : IEnsembleRunner
{
    public const int RunsPerTask = 2000;
    public const int UsualMostTasks = 100;

    /// <summary>How many arrays in a row may lose their nodes before they deliver anything.</summary>
    private const int Attempts = 3;

    private readonly EnsembleStore _keys = new(folder, Words.Assemblies);
    private readonly ObjectGraphSerialiser _data = new();
    private readonly BatchResultJournals _results = new();
    private int? _mostTasks;
    private bool _hasBegun;

    /// <summary>The number of tasks in an array; null to go by the number of runs.</summary>
    public int? Tasks { get; init; }

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public async Task<Ensemble> Run(EnsemblePlan plan, IProgress<EnsembleProgress>? progress = null, CancellationToken cancel = default) =>
        await RunAll([plan], progress, cancel).FirstAsync(CancellationToken.None);

    public async IAsyncEnumerable<Ensemble> RunAll(
        IReadOnlyList<EnsemblePlan> plans,
        IProgress<EnsembleProgress>? progress = null,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        RunBatch[][] batches = [.. plans.Select(p => RunBatch.Of(p, _keys.KeyOf(p)))];
        var total = plans.Sum(p => (long)p.Numbers.Length);
        await using var missing = Work([.. batches.SelectMany(b => b)], cancel).GetAsyncEnumerator(cancel);
        var isWorking = await missing.MoveNextAsync();
        for (var i = 0; i < plans.Count; i++)
        {
            do progress?.Report(new(total - missing.Current, total, plans[i].WorldName, i + 1, plans.Count));
            while (isWorking && !batches[i].All(IsFinished) && (isWorking = await missing.MoveNextAsync()));
            var table = await Collect(plans[i], batches[i], cancel);
            if (i == plans.Count - 1 && !cancel.IsCancellationRequested)
                await SpotCheck(table);
            yield return table;
            if (cancel.IsCancellationRequested)
                yield break;
        }
    }

    private bool IsFinished(RunBatch batch) => _results.Has(batch.Key);

    /// <summary>Keeps the cluster working on some batches, and returns the number of runs still missing after each look at the folder.</summary>
    private async IAsyncEnumerable<long> Work(List<RunBatch> missing, [EnumeratorCancellation] CancellationToken cancel)
    {
        yield return Look(folder);
        for (var failures = 0; missing.Count > 0 && !cancel.IsCancellationRequested; )
        {
            var (array, before) = (await Rejoin(missing) ?? await Submit(missing, cancel), missing.Count);
            for (var isOver = false; !isOver && missing.Count > 0 && !cancel.IsCancellationRequested; )
            {
                await Task.Delay(array.Pause, Time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                isOver = !cancel.IsCancellationRequested && await array.IsOver();
                yield return Look(isOver ? folder : array.Folder.Location);
            }
            if (missing.Count == 0 || cancel.IsCancellationRequested)
                break;
            failures = missing.Count < before ? 0 : failures + 1;
            if (array.WasCancelled || failures >= (array.LostANode ? Attempts : 1))
                throw new IOException(array.Failure());
            say("Some tasks ended before they were finished. Apparat submits the rest again.");
        }

        long Look(string where)
        {
            _results.Scan(where);
            missing.RemoveAll(IsFinished);
            return missing.Sum(b => (long)b.Runs);
        }
    }

    /// <summary>The array that an earlier start of the command left working on these batches, if there is one.</summary>
    private async Task<JobArrayWatcher?> Rejoin(List<RunBatch> missing)
    {
        if (_hasBegun)
            return null;
        _hasBegun = true;
        if ((await slurm.Tasks()).Where(t => !t.HasEnded && t.State != "COMPLETING").MaxBy(t => (t.Job.Length, t.Job)) is not { } live)
            return null;
        if (
            JobArrayFolder.In(folder).LastOrDefault() is { } last
            && File.Exists(last.Contents)
            && (await File.ReadAllLinesAsync(last.Contents)).ToHashSet().IsSupersetOf(missing.Select(b => b.Key))
        )
        {
            say($"Slurm job {live.Job} from an earlier start is still at work. Apparat waits for it.");
            return new(slurm, live.Job, last, Time, say);
        }
        // The scenario or the program has changed since.
        await slurm.Cancel();
        return null;
    }

    private async Task<JobArrayWatcher> Submit(List<RunBatch> batches, CancellationToken cancel)
    {
        var runs = batches.Sum(b => (long)b.Runs);
        var tasks = Math.Min(Tasks ?? Math.Clamp(runs / RunsPerTask, 1, UsualMostTasks), _mostTasks ??= await slurm.MostTasks());
        var slices = Divide(batches, runs, tasks);
        var array = JobArrayFolder.NextIn(folder);
        Directory.CreateDirectory(array.Location);
        foreach (var (task, slice) in slices.Index())
            await File.WriteAllBytesAsync(array.SliceOf(task), RunBatch.WriteSlice(slice, _data), CancellationToken.None);
        await File.WriteAllTextAsync(array.Script, script, CancellationToken.None);
        await File.WriteAllLinesAsync(array.Contents, batches.Select(b => b.Key), CancellationToken.None);
        if (await new JobArraySubmitter(slurm, Time, say).Send(array, slices.Count, cancel) is not { } job)
        {
            _mostTasks = slices.Count / 2;
            say($"The cluster's limit on jobs does not allow {slices.Count} tasks. Apparat tries {_mostTasks}; --tasks sets the number.");
            Directory.Delete(array.Location, recursive: true);
            return await Submit(batches, cancel);
        }
        say(
            $"Submitted Slurm job {job}: {runs} {(runs == 1 ? "run" : "runs")} in {slices.Count} {(slices.Count == 1 ? "task" : "tasks")}."
        );
        return new(slurm, job, array, Time, say);
    }

    // Neighbours stay together, so that the first tasks deliver the tables that are needed first.
    private static List<List<RunBatch>> Divide(List<RunBatch> batches, long runs, long tasks)
    {
        var (slices, before) = (new List<List<RunBatch>>(), 0L);
        foreach (var batch in batches)
        {
            if (before * tasks >= slices.Count * runs)
                slices.Add([]);
            slices[^1].Add(batch);
            before += batch.Runs;
        }
        return slices;
    }

    private async Task<Ensemble> Collect(EnsemblePlan plan, RunBatch[] batches, CancellationToken cancel)
    {
        var isComplete = batches.All(IsFinished);
        Ensemble[] parts = [.. batches.Where(IsFinished).Select(b => b.ReadResult(_results.Read(b.Key), _data, plan, isComplete))];
        // Without parts the plan is empty or cancelled, and any runner returns a table without rows.
        return parts.Length > 0 ? Ensemble.Merge(parts) : await new LocalRunner(1).Run(plan, null, cancel);
    }

    // A word from another assembly may depend on something that does not travel, such as a file.
    private static async Task SpotCheck(Ensemble table)
    {
        if (table.Runs == 0)
            return;
        var here = await new LocalRunner(1).Run(table.Plan with { Numbers = [table.Numbers[0]] });
        if (here.Fingerprints[0] != table.Fingerprints[0])
            throw new InvalidOperationException(
                $"Run {table.Numbers[0]} of {table.Plan.VersionName} differs between the cluster and this computer."
            );
    }
}
