namespace Apparat.Simulation;

/// <summary>Draws the qualities of people: one formula a group, each draw addressed by person and trait.</summary>
internal sealed class TraitSampler
{
    private const int Steps = 1024;

    private static readonly Purpose Draw = Purpose.Of("trait");
    private static readonly Trait[] All = Enum.GetValues<Trait>();
    private readonly (Trait Trait, Distribution Prior)[]?[] _own;
    private readonly Formula[] _heads;
    private readonly Formula[] _cadres;

    public TraitSampler(Scenario scenario, ParameterTable parameters)
    {
        _heads = Compile(scenario.Cast.HeadTraits, parameters);
        _cadres = Compile(scenario.Cast.CadreTraits, parameters);
        _own = [.. scenario.Cast.People.Select(p => p.Traits.IsEmpty ? null : p.Traits.Select(t => (t.Key, t.Value)).ToArray())];
    }

    public static int Count => All.Length;

    /// <summary>Whether a formula gives cadres any trait.</summary>
    public bool DrawsForCadres => _cadres.Length > 0;

    /// <summary>Writes the traits of a named person; those no formula gives are 0, capacity 1.</summary>
    public void DrawInto(
        Span<double> traits,
        int person,
        ulong key,
        bool head,
        ImmutableDictionary<string, double> known,
        double[] values,
        Chance chance
    )
    {
        traits.Clear();
        traits[(int)Trait.Capacity] = 1;
        var group = head ? _heads : _cadres;

        foreach (var formula in group)
        {
            var value = formula.Base.At(chance.Unit(Draw, key, 0, (ulong)formula.Trait));
            foreach (var (attribute, slot) in formula.Weights)
                value += known.GetValueOrDefault(attribute) * values[slot];
            traits[(int)formula.Trait] = Math.Clamp(value, formula.Low, formula.High);
        }
        if (_own[person] is not { } own)
            return;
        foreach (var (trait, prior) in own)
            traits[(int)trait] = prior.Quantile(chance.Unit(Draw, key, 0, (ulong)trait));
    }

    /// <summary>Writes the traits of cadres, person after person.</summary>
    public void DrawInto(Span<double> traits, ReadOnlySpan<ulong> keys, Chance chance, Span<double> lots)
    {
        traits.Clear();
        for (var i = (int)Trait.Capacity; i < traits.Length; i += Count)
            traits[i] = 1;
        foreach (var formula in _cadres)
        {
            chance.Units(Draw, keys, 0, (ulong)formula.Trait, lots);
            for (var i = 0; i < lots.Length; i++)
                traits[(i * Count) + (int)formula.Trait] = Math.Clamp(formula.Base.At(lots[i]), formula.Low, formula.High);
        }
    }

    private static Formula[] Compile(ImmutableArray<TraitFormula> formulas, ParameterTable parameters) =>
        [
            .. formulas.Select(f => new Formula(
                f.Trait,
                new QuantileCurve(f.Base),
                [.. f.Weights.Select(w => (w.Attribute, parameters.Slot(w.Weight)))],
                f.Low,
                f.High
            )),
        ];

    private sealed record Formula(Trait Trait, QuantileCurve Base, (string Attribute, int Slot)[] Weights, double Low, double High);

    // Thousands of cadres draw from one prior: its quantile function is tabled once, straight lines between the points.
    private sealed class QuantileCurve
    {
        private readonly double[] _points = new double[Steps + 1];

        public QuantileCurve(Distribution prior)
        {
            for (var i = 0; i <= Steps; i++)
                _points[i] = prior is Fixed f ? f.Value : prior.Quantile(Math.Clamp((double)i / Steps, 0.25 / Steps, 1 - (0.25 / Steps)));
        }

        public double At(double u)
        {
            var x = u * Steps;
            var i = (int)x;
            return _points[i] + ((x - i) * (_points[i + 1] - _points[i]));
        }
    }
}
