using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>A slot for each parameter of a scenario; one name is one slot.</summary>
internal sealed class ParameterTable
{
    private const int Places = 1024;

    private readonly Dictionary<ulong, int> _byKey = [];
    private readonly List<(Parameter Parameter, Distribution Prior)> _slots = [];
    private readonly Scenario _scenario;

    // Words ask for parameters millions of times. Keys are hashes, so their low bits find most slots at once.
    private readonly (ulong Key, int Slot)[] _byLowBits = new (ulong, int)[Places];

    public ParameterTable(Scenario scenario)
    {
        _scenario = scenario;
        foreach (var parameter in scenario.Parameters.Concat(scenario.ParametersOfWords))
            Slot(parameter);
    }

    public int Count => _slots.Count;

    public IReadOnlyList<(Parameter Parameter, Distribution Prior)> Slots => _slots;

    /// <summary>The slot of a parameter, made if it has none yet: called while compiling.</summary>
    public int Slot(Parameter parameter)
    {
        if (_byKey.TryGetValue(parameter.Key, out var known))
            return known;
        _slots.Add((parameter, _scenario.PriorOf(parameter)));
        _byKey.Add(parameter.Key, _slots.Count - 1);
        _byLowBits[parameter.Key % Places] = (parameter.Key, _slots.Count - 1);
        return _slots.Count - 1;
    }

    /// <summary>The slot of a parameter during play: -1 if no word of the scenario has it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Find(Parameter parameter) =>
        _byLowBits[parameter.Key % Places] is var (key, slot) && key == parameter.Key ? slot : LookUp(parameter);

    private int LookUp(Parameter parameter) => _byKey.GetValueOrDefault(parameter.Key, -1);

    /// <summary>Draws every parameter of a run: a pure function of seed, run and name.</summary>
    public void DrawInto(double[] values, Chance chance)
    {
        for (var i = 0; i < _slots.Count; i++)
        {
            var (parameter, prior) = _slots[i];
            values[i] = prior is Fixed f ? f.Value : prior.Quantile(parameter.QuantileIn(chance));
        }
    }

    /// <summary>Puts a parameter at a quantile of its prior, if this version of the scenario has it.</summary>
    public void Set(double[] values, string name, double quantile)
    {
        if (_byKey.TryGetValue(Key.Of(name), out var slot))
            values[slot] = _slots[slot].Prior.Quantile(quantile);
    }

    /// <summary>What the parameters of a run come to over some months, each as it declares.</summary>
    public void Accrue(double[] values, double months, double[] into)
    {
        for (var i = 0; i < _slots.Count; i++)
        {
            into[i] = _slots[i].Parameter.Accrues switch
            {
                Accrual.Rate => values[i] * months,
                Accrual.Share => Over(values[i], months),
                Accrual.Growth => StableMath.Pow(1 + values[i], months) - 1,
                _ => values[i],
            };
        }
    }

    /// <summary>What a share or probability in [0,1] a month comes to over some months.</summary>
    public static double Over(double share, double months) =>
        months == 1 ? share
        : share >= 1 ? 1
        : 1 - StableMath.Pow(1 - share, months);
}
