using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>Runs plans on the threads of this machine. The number of threads changes nothing but the time it takes.</summary>
/// <param name="threads">How many threads; 0 for one a core.</param>
public sealed class LocalRunner(int threads = 0) : IEnsembleRunner
{
    private readonly int _threads = threads > 0 ? threads : Environment.ProcessorCount;

    /// <inheritdoc/>
    public async Task<Ensemble> Run(EnsemblePlan plan, IProgress<EnsembleProgress>? progress = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var runs = plan.Numbers.Length;
        var compiled = new CompiledScenario(plan.World);
        var world = plan.WorldName;
        var done = 0;
        var columns = RunRecorder.Columns(compiled, plan.Watched);
        var values = new double[columns.Length][];
        for (var c = 0; c < values.Length; c++)
            values[c] = new double[runs];
        var fingerprints = new Fingerprint[runs];
        var finished = new bool[runs];
        var next = 0;
        var workers = Math.Max(1, Math.Min(_threads, runs));
        var recorders = new RunRecorder[workers];
        var tasks = new List<Task>(workers);
        for (var t = 0; t < workers; t++)
        {
            var recorder = recorders[t] = new RunRecorder(compiled, plan.Watched, values, fingerprints);
            // A browser has one thread, and its caller cannot wait for another.
            if (OperatingSystem.IsBrowser())
                Work(recorder);
            else
                tasks.Add(Task.Run(() => Work(recorder), CancellationToken.None));
        }
        await Task.WhenAll(tasks).ConfigureAwait(false);
        var all = Array.TrueForAll(finished, f => f);
        var rows = Enumerable.Range(0, runs).Where(i => finished[i]).ToArray();
        if (!all)
            values = [.. values.Select(v => rows.Select(r => v[r]).ToArray())];
        return new Ensemble(
            plan,
            all ? plan.Numbers : [.. rows.Select(r => plan.Numbers[r])],
            columns,
            values,
            all ? AsImmutable(fingerprints) : [.. rows.Select(r => fingerprints[r])],
            RunRecorder.Series(compiled, plan.Watched, recorders),
            all
        );

        void Work(RunRecorder recorder)
        {
            TurnLoop? loop = null;
            while (!cancel.IsCancellationRequested)
            {
                var row = Interlocked.Increment(ref next) - 1;
                if (row >= runs)
                    return;
                loop ??= new TurnLoop(compiled);
                recorder.Row = row;
                loop.Play(plan.Seed, plan.Numbers[row], recorder);
                finished[row] = true;
                progress?.Report(new EnsembleProgress(Interlocked.Increment(ref done), runs, world));
            }
        }
    }

    /// <inheritdoc/>
    /// <remarks>Most versions of a study have too few runs to keep all threads busy. Those are played side by side, one to a thread.</remarks>
    public async IAsyncEnumerable<Ensemble> RunAll(
        IReadOnlyList<EnsemblePlan> plans,
        IProgress<EnsembleProgress>? progress = null,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(plans);
        var (done, total) = (0L, plans.Sum(p => (long)p.Numbers.Length));
        var ahead = new Queue<Task<Ensemble>>();
        for (var i = 0; i < plans.Count && (ahead.Count > 0 || !cancel.IsCancellationRequested); i++)
        {
            while (
                !cancel.IsCancellationRequested
                && ahead.Count < _threads
                && plans.ElementAtOrDefault(i + ahead.Count) is { } next
                && IsSmall(next)
            )
                ahead.Enqueue(Task.Run(() => new LocalRunner(1).Run(next, null, cancel), CancellationToken.None));
            var part = progress is null ? null : new PartialProgress(progress, done, total, i + 1, plans.Count);
            var ensemble = await (ahead.TryDequeue(out var started) ? started : Run(plans[i], part, cancel)).ConfigureAwait(false);
            if (started is not null)
                part?.Report(new(ensemble.Runs, plans[i].Numbers.Length, plans[i].WorldName));
            done += plans[i].Numbers.Length;
            yield return ensemble;
        }

        bool IsSmall(EnsemblePlan plan) => _threads > 1 && !OperatingSystem.IsBrowser() && plan.Numbers.Length < 4 * _threads;
    }

    private static ImmutableArray<Fingerprint> AsImmutable(Fingerprint[] array) =>
        System.Runtime.InteropServices.ImmutableCollectionsMarshal.AsImmutableArray(array);
}
