namespace Apparat.Simulation;

/// <summary>
/// How long those who are seated stay: what threatens a tenure adds up to a hazard, and the tenure ends when that reaches its limit, an
/// exponential threshold drawn once anything threatens it.
/// </summary>
internal sealed class TenureHazards(CompiledScenario compiled)
{
    /// <summary>The limit of a tenure that nothing ends: an empty seat's, a head's.</summary>
    public const double NoLimit = double.PositiveInfinity;

    /// <summary>What has threatened each tenure until now, by seat.</summary>
    public double[] Hazard { get; } = new double[compiled.Seats];

    /// <summary>What each tenure bears, by seat; null while nothing has threatened it.</summary>
    public double?[] Limit { get; } = new double?[compiled.Seats];

    public void Reset()
    {
        Array.Clear(Hazard);
        Array.Fill(Limit, NoLimit);
    }

    /// <summary>Somebody has taken a seat.</summary>
    public void Begin(int seat, bool endless)
    {
        Hazard[seat] = 0;
        Limit[seat] = endless ? NoLimit : null;
    }

    /// <summary>A seat has fallen empty.</summary>
    public void End(int seat) => (Hazard[seat], Limit[seat]) = (0, NoLimit);

    public void Move(int from, int to)
    {
        (Hazard[to], Limit[to]) = (Hazard[from], Limit[from]);
        End(from);
    }
}
