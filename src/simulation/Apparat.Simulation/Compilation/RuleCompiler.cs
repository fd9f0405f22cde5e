namespace Apparat.Simulation;

/// <summary>Numbers rules and their provisions, with the rules that decide where a provision does not.</summary>
internal sealed class RuleCompiler(Scenario scenario, ParameterTable parameters)
{
    private const int Never = int.MaxValue;

    public List<CompiledRule> Rules { get; } = [];
    public List<CompiledProvision> Provisions { get; } = [];
    public Dictionary<Provision, int> ProvisionOf { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Adds a rule of a clause and gives its index. What an event enacts is struck with the clause it changes, and is addressed by the event as well.</summary>
    public int Add(ClauseId clause, int number, Rule rule, HistoricalEvent? enactedBy = null)
    {
        var name = number == 0 ? clause.Text : $"{clause.Text}/{number + 1}";
        var since = enactedBy is null ? "" : $" ({enactedBy.Date:yyyy-MM-dd}: {enactedBy.Name})";
        var provision = Add(name, since, rule, clause, number);
        foreach (var tail in rule.Tails)
            Add($"{name}/{Charter.TailName(tail)}", since, tail, clause, number);
        Rules.Add(new CompiledRule(Rules.Count, provision, clause, number, rule, RuleEffects.Of(rule), Key.Of(name + since)));
        return Rules.Count - 1;
    }

    private int Add(string name, string since, Provision provision, ClauseId clause, int number)
    {
        var struck = scenario.Strikes.GetValueOrDefault(name);
        name += since;
        var alternatives = provision.Alternatives;
        var reference = alternatives.Length == 0 ? null : alternatives[0].Rule;
        var successor = alternatives.Length == 0 ? null : alternatives[Math.Min(struck?.Reference ?? 0, alternatives.Length - 1)].Rule;
        var index = Provisions.Count;
        var from =
            struck is null ? Never
            : struck.From is { } day ? Math.Max(0, scenario.Calendar.At(day).Index)
            : 0;
        var shareSlot = parameters.Slot(provision.Share);
        Provisions.Add(
            new CompiledProvision(index, name, Key.Of(name), provision, shareSlot, EffectsOf(reference), EffectsOf(successor), from)
        );
        ProvisionOf.TryAdd(provision, index);
        foreach (var other in new[] { reference, successor }.OfType<Rule>().Distinct<Rule>(ReferenceEqualityComparer.Instance))
        {
            Rules.Add(new CompiledRule(Rules.Count, -1, clause, number, other, RuleEffects.Of(other), Key.Mix(Key.Of(name), 1)));
            foreach (var parameter in other.Parameters.Concat(other.Tails.SelectMany(t => t.Parameters)))
                parameters.Slot(parameter);
        }
        return index;
    }

    private static RuleEffects? EffectsOf(Rule? rule) => rule is null ? null : RuleEffects.Of(rule);
}
