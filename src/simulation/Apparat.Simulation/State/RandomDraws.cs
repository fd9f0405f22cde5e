namespace Apparat.Simulation;

/// <summary>The random numbers of a run, and the values it drew for its parameters.</summary>
internal sealed class RandomDraws(CompiledScenario compiled)
{
    private static readonly Purpose SampleDraw = Purpose.Of("fitted sample");
    private Chance _afterFirstDay;

    public Chance Chance { get; private set; }

    /// <summary>The parameters of the run as drawn, those given by the month by the month.</summary>
    public double[] Values { get; } = new double[compiled.Parameters.Count];

    /// <summary>The same as words read them: for the length of this turn.</summary>
    public double[] ValuesOfTurn { get; } = new double[compiled.Parameters.Count];

    /// <summary>From now on luck is that of another run: what was drawn before stays.</summary>
    public void Refresh(ulong seed, int run) => Chance = new Chance(seed, (ulong)run);

    /// <summary>The value of a parameter for this turn.</summary>
    public double this[Parameter parameter] =>
        compiled.Parameters.Find(parameter) is >= 0 and var slot ? ValuesOfTurn[slot] : parameter.Prior.Mean;

    public void Reset(ulong seed, int run)
    {
        Chance = compiled.Scenario.Continued is { } shared ? new Chance(shared.Seed, (ulong)shared.Run) : new Chance(seed, (ulong)run);
        if (compiled.Scenario.Sample is not { } sample)
        {
            _afterFirstDay = Chance;
            compiled.Parameters.DrawInto(Values, Chance);
            return;
        }
        var draw = sample.At(Chance.Unit(SampleDraw, 0, 0));
        (_afterFirstDay, Chance) = (Chance, new Chance(sample.Seed, (ulong)draw.Run));
        compiled.Parameters.DrawInto(Values, Chance);
        for (var i = 0; i < sample.Parameters.Length; i++)
            compiled.Parameters.Set(Values, sample.Parameters[i], draw.Quantiles[i]);
    }

    /// <summary>A run that took its first day from a fitted sample goes on with draws of its own.</summary>
    public void LeaveFirstDay() => Chance = _afterFirstDay;

    /// <summary>Scales monthly rates to a turn of some months.</summary>
    public void AccrueOver(double months) => compiled.Parameters.Accrue(Values, months, ValuesOfTurn);
}
