namespace Apparat.Model;

/// <summary>
/// Which parts the bodies of a charter have, and who chooses each. Sentences that depend on this are spelt out once, when they are read, so
/// that lint, reach and the simulation all see the same plain sentences.
/// </summary>
public sealed class Composition
{
    private readonly Charter _charter;
    private readonly HashSet<(OrganId Organ, bool OnlyVacancies)> _filledByName;
    private readonly Lazy<ILookup<OrganId, OrganId>> _choosers;

    /// <summary>The composition of the bodies of a charter.</summary>
    public Composition(Charter charter)
    {
        ArgumentNullException.ThrowIfNull(charter);
        _charter = charter;
        var filling = charter.Clauses.SelectMany(c => c.Rules).OfType<SelectionRule>().ToList();
        _filledByName = [.. filling.SelectMany(r => r.Fills.Select(f => (f, r.OnlyVacancies)))];
        _choosers = new(() =>
            filling
                .Where(r => !r.OnlyVacancies)
                .SelectMany(r => r.SpeltOut(this))
                .SelectMany(r => r.Influences)
                .Where(i => i.Hold == Hold.Fill)
                .ToLookup(i => i.To, i => i.From)
        );
    }

    /// <summary>These bodies, with the parts in the place of each one that has some.</summary>
    public ImmutableArray<OrganId> Parts(params ImmutableArray<OrganId> bodies) =>
        bodies.Any(_charter.HasParts) ? [.. bodies.SelectMany(b => _charter.SeatsOf(b)).Distinct()] : bodies;

    /// <summary>What a rule fills: of a body in parts, those parts that have no such rule of their own.</summary>
    public ImmutableArray<OrganId> FilledBy(SelectionRule rule)
    {
        ArgumentNullException.ThrowIfNull(rule);
        return rule.Fills.Any(_charter.HasParts)
            ? [.. Parts(rule.Fills).Where(p => rule.Fills.Contains(p) || !_filledByName.Contains((p, rule.OnlyVacancies)))]
            : rule.Fills;
    }

    /// <summary>Who ordinarily elects or appoints the members of a body.</summary>
    public IEnumerable<OrganId> ChoosersOf(OrganId body) => _choosers.Value[body].Distinct();

    /// <summary>A charter with all its sentences spelt out.</summary>
    public static Charter SpellOut(Charter charter)
    {
        var bodies = new Composition(charter);
        return charter with { Clauses = [.. charter.Clauses.Select(bodies.SpellOut).OfType<Clause>()] };
    }

    // Further sentences go to the end of the clause, so that those of the file keep their numbers.
    private Clause? SpellOut(Clause clause)
    {
        var (rules, further) = (new List<Rule>(), new List<Rule>());
        foreach (var rule in clause.Rules)
        {
            var plain = rule.SpeltOut(this).Where(r => r is not SelectionRule { Fills.IsEmpty: true }).ToList();
            // A default of the law that applies to nobody is dropped. The charter's own sentence stays, so that its writer is told.
            if (plain.Count > 0 || clause.DefaultOf is null)
                rules.Add(plain.FirstOrDefault(rule));
            further.AddRange(plain.Skip(1));
        }
        rules.AddRange(further);
        return rules.SequenceEqual(clause.Rules) ? clause
            : rules.Count == 0 ? null
            : clause with { Rules = [.. rules.Select((r, i) => Named(r, Charter.SentenceName(clause, i)))] };
    }

    private static Rule Named(Rule rule, string name) =>
        rule with
        {
            Share = Named(rule.Share, name),
            Tails = [.. rule.Tails.Select(t => t with { Share = Named(t.Share, $"{name}/{Charter.TailName(t)}") })],
        };

    private static Parameter Named(Parameter share, string provision) => Parameter.Share($"{provision}.share", share.Prior, share.Source);
}
