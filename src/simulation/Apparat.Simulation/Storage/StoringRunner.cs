using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>Runs only what is not stored yet, and stores what it ran.</summary>
/// <param name="inner">Who runs.</param>
/// <param name="store">Where tables are kept.</param>
/// <param name="anew">True to run what is stored too, and store it again.</param>
internal sealed class StoringRunner(IEnsembleRunner inner, EnsembleStore store, bool anew = false) : IEnsembleRunner
{
    /// <summary>How many histories were taken from the store.</summary>
    public long Stored { get; private set; }

    public async Task<Ensemble> Run(EnsemblePlan plan, IProgress<EnsembleProgress>? progress = null, CancellationToken cancel = default)
    {
        if (!anew && store.Find(plan) is { } known)
        {
            Stored += known.Runs;
            progress?.Report(new EnsembleProgress(known.Runs, known.Runs, plan.WorldName));
            return known;
        }
        return Keep(await inner.Run(plan, progress, cancel).ConfigureAwait(false));
    }

    public async IAsyncEnumerable<Ensemble> RunAll(
        IReadOnlyList<EnsemblePlan> plans,
        IProgress<EnsembleProgress>? progress = null,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        // Stored tables are read one at a time, when they are asked for: together they may not fit into memory.
        bool[] isStored = [.. plans.Select(p => !anew && store.Has(p))];
        EnsemblePlan[] missing = [.. plans.Where((_, i) => !isStored[i])];
        var total = plans.Sum(p => (long)p.Numbers.Length);
        if (missing.Length == 0 && plans is [.., var last])
            progress?.Report(new(total, total, last.WorldName, plans.Count, plans.Count));
        var rest = progress is null ? null : new ResumedProgress(progress, total, plans.Count);
        await using var played = inner.RunAll(missing, rest, cancel).GetAsyncEnumerator(cancel);
        for (var i = 0; i < plans.Count; i++)
        {
            if (isStored[i] && !cancel.IsCancellationRequested)
                yield return await Run(plans[i], null, cancel).ConfigureAwait(false);
            else if (!isStored[i] && await played.MoveNextAsync().ConfigureAwait(false))
                yield return Keep(played.Current);
            else
                yield break;
        }
    }

    private Ensemble Keep(Ensemble ensemble)
    {
        try
        {
            store.Keep(ensemble);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            // A store is only there to save time: what cannot be kept is played again.
        }
        return ensemble;
    }

    /// <summary>Counts the stored plans as finished from the start.</summary>
    private sealed class ResumedProgress(IProgress<EnsembleProgress> whole, long runs, int plans) : IProgress<EnsembleProgress>
    {
        public void Report(EnsembleProgress value) =>
            whole.Report(new(runs - value.Total + value.Done, runs, value.World, plans - value.Of + value.Number, plans));
    }
}
