namespace Apparat.Studies;

/// <summary>Runs kept because they are near the record, and what becomes of the same runs in another version.</summary>
/// <param name="Nearest">The part of all runs that was to be kept: 1 keeps all.</param>
/// <param name="Agreement">In which part of what is compared they agree with the record, on average.</param>
/// <param name="Difference">The outcome in them, and in the same runs in the second version.</param>
public sealed record KeptHistories(double Nearest, double Agreement, Difference Difference);

/// <summary>Nearest runs: the answer for all runs, and for ever smaller sets that are closer to the record.</summary>
/// <param name="Compared">How many things the record settles were compared; the outcome asked about is none of them.</param>
/// <param name="Kept">All runs first, the nearest last.</param>
public sealed record LookingBack(int Compared, ImmutableArray<KeptHistories> Kept);

/// <summary>
/// Necessity in hindsight: given the record, would the outcome have happened in the second version? It keeps the runs closest to the
/// record (rejection sampling; Beaumont 2010) and reads the same runs in the second version. It needs no extra simulation.
/// </summary>
/// <remarks>
/// It is no calibration: the rule is declared, not fitted. What is compared counts alike and hangs together, and nearness is the number of
/// things in which a run agrees. Several parts are kept, so that what the rule does to the answer is seen.
/// </remarks>
internal sealed class Retrospective : IStudy<LookingBack?>
{
    private static readonly ImmutableArray<double> Parts = [1, 0.1, 0.05, 0.02];
    private readonly Scenario _scenario;
    private readonly Statement _said;
    private readonly RecordedRow _record;
    private readonly EnsemblePlan _first;
    private readonly EnsemblePlan _second;

    /// <summary>What is asked, from which record, of which two versions.</summary>
    /// <param name="said">The outcome.</param>
    /// <param name="record">What its record settles.</param>
    /// <param name="first">The scenario as it stands.</param>
    /// <param name="second">The version in which something is otherwise; same seed.</param>
    public Retrospective(Scenario scenario, Statement said, RecordedRow record, EnsemblePlan first, EnsemblePlan second) =>
        (_scenario, _said, _record, _first, _second) = (scenario, said, record, first, second);

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) => soFar.Missing([_first, _second]);

    /// <summary>The answer; null if nothing was simulated, or the record settles nothing in which runs differ.</summary>
    public LookingBack? Read(EnsembleSet ensembles)
    {
        var (first, second) = Rows.Paired(ensembles.Rows(_first), ensembles.Rows(_second));
        if (first.Count == 0)
            return null;
        var compared = Observable.All(_scenario, _record, first);
        if (compared.IsEmpty)
            return null;
        var agreeing = new int[first.Count];
        foreach (var observable in compared)
        {
            var (kinds, recorded) = (observable.In(first), observable.On(_record));
            for (var i = 0; i < agreeing.Length; i++)
                agreeing[i] += kinds[i] == recorded ? 1 : 0;
        }
        return new(compared.Length, [.. Parts.Select(Keep)]);

        // Those as near as the last that must be kept are kept with it.
        KeptHistories Keep(double part)
        {
            var least = agreeing.OrderDescending().ElementAt((int)Math.Ceiling(part * agreeing.Length) - 1);
            var kept = Enumerable.Range(0, agreeing.Length).Where(i => agreeing[i] >= least).ToList();
            var numbers = kept.Select(i => first.Numbers[i]).ToHashSet();
            return new(
                part,
                kept.Average(i => (double)agreeing[i]) / compared.Length,
                Difference.Of(_said, first.Only(numbers), second.Only(numbers))
            );
        }
    }
}
