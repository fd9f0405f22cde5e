namespace Apparat.Model;

/// <summary>
/// The powers of an office: the provisions whose actor is the office, or the staff that it heads. A body that chooses its own head is no
/// staff, so the powers of a board are not those of its chair.
/// </summary>
internal static class OfficePowers
{
    /// <summary>The powers of the office the scenario asks about, by provision name in the order of the charter.</summary>
    /// <exception cref="ArgumentException">The scenario has no question.</exception>
    public static ImmutableArray<string> Of(Scenario scenario)
    {
        var question = scenario.Question ?? throw new ArgumentException("The scenario has no question.", nameof(scenario));
        return Of(scenario.Charter, question.Office);
    }

    /// <summary>The powers of an office, by provision name in the order of the charter. A tail is a provision of its own.</summary>
    public static ImmutableArray<string> Of(Charter charter, OrganId office)
    {
        var staff = charter[office].OfficeOf is { } body && !Chooses(charter, body, office) ? body : office;
        return [.. charter.Provisions.Where(p => Actors(p.Clause, p.Provision).Any(a => a == office || a == staff)).Select(p => p.Name)];
    }

    private static bool Chooses(Charter charter, OrganId body, OrganId office) =>
        charter.Influences.Any(one => one.Influence.Hold == Hold.Fill && one.Influence.From == body && one.Influence.To == office);

    private static IEnumerable<OrganId> Actors(Clause clause, Provision provision) =>
        provision switch
        {
            Power power => power.Influences.Select(i => i.From).Append(power.Holder),
            Rule rule => rule.Influences.Select(i => i.From),
            Tail tail => clause.Rules.Where(r => r.Tails.Contains(tail)).SelectMany(tail.InfluencesOn).Select(i => i.From),
            _ => [],
        };
}
