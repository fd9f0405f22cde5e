namespace Apparat.Studies;

/// <summary>In how many runs a deed was carried out, and what stopped it in the others.</summary>
/// <param name="Deed">The deed, as <c>--with</c> takes it.</param>
/// <param name="Runs">The runs that had the deed.</param>
/// <param name="MissedBy">For each <see cref="Obstacle"/>, by its number: the runs in which it kept the deed from ever applying.</param>
public sealed record DeedCount(string Deed, long Runs, ImmutableArray<long> MissedBy)
{
    /// <summary>The runs in which it never applied.</summary>
    public long Missed => MissedBy.Sum();

    /// <summary>The count in a sentence or two.</summary>
    public string Text =>
        Invariant($"\"{Deed}\" was played in {Runs - Missed:N0} of {Runs:N0} runs.")
        + string.Concat(
            MissedBy
                .Index()
                .Where(m => m.Item > 0)
                .OrderByDescending(m => m.Item)
                .Select(m => Invariant($" In {m.Item:N0}, {DeedResult.Reason((Obstacle)m.Index)}."))
        );

    /// <summary>Counts each deed of a plan, given a way to read a column of its runs.</summary>
    public static ImmutableArray<DeedCount> Of(EnsemblePlan plan, Func<string, double[]> column)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var world = plan.World;
        return
        [
            .. from deed in world.Deeds.Index()
            let runs = column(DeedResult.OccasionsColumn(deed.Index)).Zip(column(DeedResult.ObstacleColumn(deed.Index))).ToList()
            select new DeedCount(
                deed.Item.Describe(world),
                runs.Count,
                [.. Enum.GetValues<Obstacle>().Select(o => runs.LongCount(r => r.First == 0 && r.Second == (int)o))]
            ),
        ];
    }

    /// <summary>Adds up the counts of each deed.</summary>
    public static ImmutableArray<DeedCount> Sum(IEnumerable<DeedCount> counts) =>
        [
            .. counts
                .GroupBy(c => c.Deed)
                .Select(g => g.Aggregate((a, b) => new(a.Deed, a.Runs + b.Runs, [.. a.MissedBy.Zip(b.MissedBy, (x, y) => x + y)]))),
        ];
}
