namespace Apparat.Simulation;

/// <summary>Staggered terms: which part of an organ retires at which meeting, instead of all when a term ends.</summary>
internal sealed class StaggeredTermRotation(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    SeatTable seats
)
{
    private static readonly Purpose Lot = Purpose.Of("retires");
    private readonly (RotationNorm Norm, CompiledRule Rule)[][] _of = compiled.EffectsBy<RotationNorm>(n => n.Portion.Of);
    private readonly int[] _stoodIn = new int[compiled.Has<RotationNorm>() ? compiled.Seats : 0];
    private readonly (int Since, double Lot)[] _order = new (int, double)[compiled.Has<RotationNorm>() ? compiled.Seats : 0];
    private readonly bool _any = compiled.Has<RotationNorm>();

    public void Reset() => Array.Fill(_stoodIn, -1);

    /// <summary>Whether any clause, in force or not, has an organ retire in parts.</summary>
    public bool MayApplyTo(int organ) => _of[organ].Length > 0;

    /// <summary>The meeting at which part of an organ retires; null if all retire together.</summary>
    public OrganId? MeetingOf(int organ) => _any ? NormOf(organ)?.Norm.Meeting : null;

    /// <summary>Of those sitting, leaves those who retire this time, and notes that they stand now; how many they are.</summary>
    public int Retiring(int organ, Span<int> sitting)
    {
        if (!_any || NormOf(organ) is not var (norm, rule))
            return sitting.Length;
        var k = Math.Min(sitting.Length, norm.Portion.Quantity.In(seats.Size[organ]));
        var longest = norm.Order is { } tail && compliance.Decides(tail, compiled.Organs[organ].Key);
        var order = _order.AsSpan(0, sitting.Length);
        for (var i = 0; i < sitting.Length; i++)
            order[i] = (
                longest ? Math.Max(seats.Since[sitting[i]], _stoodIn[sitting[i]]) : 0,
                draws.Chance.Unit(Lot, compiled.SeatKey[sitting[i]], clock.Moment, rule.Key)
            );
        order.Sort(sitting);
        foreach (var seat in sitting[..k])
            _stoodIn[seat] = clock.Turn;
        return k;
    }

    /// <summary>Whether the term of a seat ends where its organ is being renewed: all do at once, or those whose turn it is.</summary>
    public bool Stands(int organ, int seat) => !_any || NormOf(organ) is null || _stoodIn[seat] == clock.Turn;

    private (RotationNorm Norm, CompiledRule Rule)? NormOf(int organ)
    {
        foreach (var (norm, rule) in _of[organ])
        {
            if (rulebook.IsInForce(rule.Index) && compliance.Decides(rule.Provision, compiled.Organs[organ].Key))
                return (norm, rule);
        }
        return null;
    }
}
