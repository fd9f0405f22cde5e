using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>Someone who runs plans: threads of this machine, or many machines.</summary>
public interface IEnsembleRunner
{
    /// <summary>Runs a plan and tells how far it has come with it. When cancelled it returns what is finished instead of throwing.</summary>
    Task<Ensemble> Run(EnsemblePlan plan, IProgress<EnsembleProgress>? progress = null, CancellationToken cancel = default);

    /// <summary>
    /// Runs several plans and returns their tables in the same order. A runner with many machines starts them all at once; others run each
    /// when its table is asked for. When cancelled it may leave out the last plans.
    /// </summary>
    async IAsyncEnumerable<Ensemble> RunAll(
        IReadOnlyList<EnsemblePlan> plans,
        IProgress<EnsembleProgress>? progress = null,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        var (done, total) = (0L, plans.Sum(p => (long)p.Numbers.Length));
        for (var i = 0; i < plans.Count && !cancel.IsCancellationRequested; i++)
        {
            var part = progress is null ? null : new PartialProgress(progress, done, total, i + 1, plans.Count);
            yield return await Run(plans[i], part, cancel).ConfigureAwait(false);
            done += plans[i].Numbers.Length;
        }
    }
}
