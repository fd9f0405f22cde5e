using Setting = System.Numerics.BigInteger;

namespace Apparat.Studies;

/// <summary>
/// The versions in which some factors are present and the others replaced. Factors are sorted by name, so their order in the scenario
/// changes nothing. A setting is a bit mask: bit i is on if factor i is present.
/// </summary>
internal sealed class FactorWorlds
{
    private static readonly Purpose UnionOrder = Purpose.Of("order of the families of factors");
    private static readonly Purpose MemberOrder = Purpose.Of("order of factors in their family");
    private readonly Scenario _scenario;
    private readonly int _reference;

    public FactorWorlds(Scenario scenario, ImmutableArray<Factor> factors, int reference)
    {
        if (factors.Any(f => f.References.IsDefaultOrEmpty))
            throw new ArgumentException("A factor without a reference cannot be taken away.", nameof(factors));
        if (factors.Select(f => f.Name).Distinct().Count() != factors.Length)
            throw new ArgumentException("Two factors have one name.", nameof(factors));
        _scenario = scenario;
        _reference = reference;
        Factors = [.. factors.OrderBy(f => f.Name, StringComparer.Ordinal)];
        Unions = OwenValueWeights.CanCount(Factors) ? new([.. Factors.Select(f => (int)f.Kind)]) : null;
    }

    public ImmutableArray<Factor> Factors { get; }

    /// <summary>The weights of all orders; null if there are too many factors to count them.</summary>
    public OwenValueWeights? Unions { get; }

    /// <summary>All factors as they were.</summary>
    public Setting All => (Setting.One << Factors.Length) - 1;

    /// <summary>The reference of a factor that is used: its last one if it has none of that number.</summary>
    public (string Reference, Amendment Change) ReferenceOf(Factor factor) =>
        factor.References[Math.Min(_reference, factor.References.Length - 1)];

    /// <summary>The version in which just these factors are as they were.</summary>
    public Amendment? World(Setting present)
    {
        var absent = Factors.Where((_, i) => (present >> i).IsEven).Select(f => ReferenceOf(f).Change);
        return AmendmentListFlattener.Join(absent);
    }

    public EnsemblePlan Plan(Setting present, ulong seed, ImmutableArray<int> numbers, Watched watched) =>
        new(_scenario, World(present), seed, numbers) { Watched = watched };

    /// <summary>The sets along a run's order, from none to all: families shuffled, members within, by addresses made of names.</summary>
    public Setting[] Path(ulong seed, int run, bool reversed)
    {
        var chance = new Chance(seed, (ulong)run);
        var order = Enumerable
            .Range(0, Factors.Length)
            .OrderBy(i => chance.Unit(UnionOrder, Key.Of(Factors[i].Kind.ToString()), 0))
            .ThenBy(i => chance.Unit(MemberOrder, Key.Of(Factors[i].Name), 0))
            .ToArray();
        if (reversed)
            Array.Reverse(order);
        var path = new Setting[order.Length + 1];
        for (var i = 0; i < order.Length; i++)
            path[i + 1] = path[i] | (Setting.One << order[i]);
        return path;
    }
}
