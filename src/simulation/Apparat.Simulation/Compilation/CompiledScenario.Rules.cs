namespace Apparat.Simulation;

/// <summary>Rules and provisions by number, what they give each organ, and the words of behaviour.</summary>
internal sealed partial class CompiledScenario
{
    private Dictionary<Provision, int> _provisionOf = [];
    private CompiledInfluence[][] _influencesBy = [];

    public CompiledProvision[] Provisions { get; private set; } = [];
    public CompiledRule[] Rules { get; private set; } = [];

    /// <summary>The rules in force on the first day: one a sentence.</summary>
    public int[] FirstRules { get; private set; } = [];

    /// <summary>Provisions from here on are of rules that an event may enact: they have no force before it does.</summary>
    public int FirstEnacted { get; private set; }
    public CompiledInfluence[] Influences { get; private set; } = [];

    /// <summary>The rules of the first day in order of key, then those that events may enact.</summary>
    public CompiledRule[] InKeyOrder { get; private set; } = [];

    /// <summary>True if some clause lets one organ stand in for another.</summary>
    public bool HasDeputies { get; private set; }
    public Motive[] Motives { get; private set; } = [];
    public Criterion[] Criteria { get; private set; } = [];
    public Bond[] Bonds { get; private set; } = [];

    /// <summary>Index of a provision; -1 for one that belongs to no clause.</summary>
    public int ProvisionOf(Provision provision) => _provisionOf.TryGetValue(provision, out var i) ? i : -1;

    public int RuleOf(Rule rule) => Array.FindIndex(Rules, r => ReferenceEquals(r.Rule, rule));

    /// <summary>The holds of one kind on an organ.</summary>
    public ReadOnlySpan<CompiledInfluence> Holds(Hold hold, int on) => _influencesBy[((int)hold * Organs.Length) + on];

    /// <summary>For each body, the effects of one kind on it with their rules, in the order of the charter. Qualifiers are left out.</summary>
    public (TEffect Effect, CompiledRule Rule)[][] EffectsBy<TEffect>(Func<TEffect, OrganId> organ)
        where TEffect : IEffect
    {
        var effects = Rules
            .Where(r => r.Provision >= 0)
            .SelectMany(r => r.Effects.Own<TEffect>().Select(e => (Effect: e, Rule: r)))
            .ToLookup(x => organ(x.Effect));
        return [.. Organs.Select(o => effects[o.Id].ToArray())];
    }

    /// <summary>For each body, the effects of one kind that limit it, with the provision that states each, in <see cref="InKeyOrder"/>.</summary>
    public (TEffect Limit, int Provision)[][] LimitsBy<TEffect>(Func<TEffect, IEnumerable<OrganId>> organs)
        where TEffect : IEffect
    {
        var limits = Array.ConvertAll(Organs, _ => new List<(TEffect, int)>());
        foreach (var rule in InKeyOrder)
        {
            foreach (var (effect, by) in rule.Effects.All<TEffect>())
            {
                foreach (var organ in organs(effect).Distinct())
                    limits[organ.Index].Add((effect, ProvisionOf(by, rule)));
            }
        }

        return Array.ConvertAll(limits, l => l.ToArray());
    }

    /// <summary>The number of a rule's own provision, or of one of its qualifiers.</summary>
    public int ProvisionOf(Provision part, CompiledRule rule) => part is Tail ? ProvisionOf(part) : rule.Provision;

    /// <summary>Whether any clause has an effect of a kind.</summary>
    public bool Has<TEffect>()
        where TEffect : IEffect => Array.Exists(InKeyOrder, r => r.Effects.All<TEffect>().Length > 0);

    /// <summary>The address of a motion: its content, never its number.</summary>
    public ulong ContentKey(in Move move)
    {
        var key = Key.Mix(Key.Of(move.Clause.Text), (ulong)move.Rule);
        key = Key.Mix(key, KeyOrZero(move.Sponsor));
        key = Key.Mix(key, KeyOrZero(move.Target));
        key = Key.Mix(key, KeyOrZero(move.Second));
        key = Key.Mix(key, KeyOrZero(move.Third));
        key = Key.Mix(
            key,
            move.Kind == MoveKind.Policy || move.Object < 0 || move.Object >= Organs.Length ? (ulong)move.Object : Organs[move.Object].Key
        );
        return Key.Mix(key, BitConverter.DoubleToUInt64Bits(move.Position));
    }

    private ulong KeyOrZero(PersonId person) => person.IsNone ? 0 : PersonKey[person.Index];

    private void LayOutRules()
    {
        var compiler = new RuleCompiler(Scenario, Parameters);
        var first = Scenario.Charter.Clauses.SelectMany(c => c.Rules.Select((rule, i) => compiler.Add(c.Id, i, rule))).ToArray();
        FirstEnacted = compiler.Provisions.Count;
        var enacted = Scenario.Events.SelectMany(e => e.Happening.Enacts.Select(x => compiler.Add(x.Clause, 0, x.Rule, e))).ToArray();
        (Provisions, Rules, _provisionOf) = ([.. compiler.Provisions], [.. compiler.Rules], compiler.ProvisionOf);
        FirstRules = [.. first.OrderBy(r => Rules[r].Key)];
        HasDeputies = Rules.Any(r => r.Power is { Deputy: not null });
        LayOutInfluences();
        InKeyOrder = [.. FirstRules.Concat(enacted).Select(r => Rules[r])];
        LayOutBehaviour();
    }

    private void LayOutInfluences()
    {
        var influences = Rules.Where(r => r.Provision >= 0).SelectMany(InfluencesOf);
        Influences =
        [
            .. influences.OrderBy(i => Provisions[i.Provision].Key).ThenBy(i => Organs[i.To].Key).ThenBy(i => Organs[i.From].Key),
        ];
        var holds = Influences.ToLookup(i => ((int)i.Hold * Organs.Length) + i.To);
        _influencesBy = [.. Enumerable.Range(0, Enum.GetValues<Hold>().Length * Organs.Length).Select(k => holds[k].ToArray())];
    }

    private IEnumerable<CompiledInfluence> InfluencesOf(CompiledRule rule) =>
        rule
            .Effects.All<Influence>()
            .Select(s => new CompiledInfluence(s.Effect.From.Index, s.Effect.To.Index, s.Effect.Hold, ProvisionOf(s.By, rule), rule.Index));

    private void LayOutBehaviour()
    {
        Motives = [.. Scenario.Motives.OrderBy(m => m.GetType().Name, StringComparer.Ordinal)];

        Criteria = [.. Scenario.Criteria.OrderBy(c => c.GetType().Name, StringComparer.Ordinal)];
        Bonds = [.. Scenario.Bonds.OrderBy(b => b.GetType().Name, StringComparer.Ordinal)];
    }
}
