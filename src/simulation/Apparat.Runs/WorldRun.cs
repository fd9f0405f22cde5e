namespace Apparat.Studies;

/// <summary>Variant run: one version of the rules that was simulated, with its number of runs and fingerprint.</summary>
/// <param name="Name">In the reader's words.</param>
/// <param name="Runs">How many runs.</param>
/// <param name="Fingerprint">The hash of all that happened in them.</param>
public sealed record WorldRun(string Name, long Runs, Fingerprint Fingerprint)
{
    /// <summary>How often its deeds were carried out.</summary>
    public ImmutableArray<DeedCount> Deeds { get; init; } = [];

    /// <summary>The versions of some plans as far as they were run, each once, in the order in which they are first wanted.</summary>
    internal static ImmutableArray<WorldRun> Of(IEnumerable<EnsemblePlan> plans, EnsembleSet ensembles)
    {
        return
        [
            .. new EnsembleSet()
                .Missing(plans)
                .Select(p => ensembles.Rows(p with { Watched = Watched.Nothing }))
                .Where(rows => rows.Count > 0)
                .Select(rows => new WorldRun(rows.World, rows.Count, rows.Fingerprint) { Deeds = rows.Deeds }),
        ];
    }
}
