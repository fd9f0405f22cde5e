namespace Apparat.Scenarios;

/// <summary>Puts bodies together from their parts. The whole meets and votes; the parts have the seats.</summary>
internal static class OrganPartBinder
{
    public static void Join(BindingContext context, ImmutableArray<Organ>.Builder organs, ImmutableArray<(Node Key, Node Value)> entries)
    {
        foreach (var parts in organs.Where(o => o.PartOf is not null).ToLookup(o => o.PartOf!.Value.Index))
        {
            var whole = organs[parts.Key];
            if (whole.PartOf is not null || !parts.Append(whole).All(HasPlainSeats))
            {
                context.Diagnostics.Error(
                    "APP212",
                    parts.First().Span,
                    $"{whole.Name} cannot be made up of {string.Join(" and ", parts.Select(p => p.Name))}.",
                    "a body and its parts without \"of\", \"office of\", \"count\" or \"counted\"; a part has no parts of its own",
                    "For bodies that only meet together, write \"of\"."
                );
                continue;
            }
            var seats = parts.Sum(p => p.Seats);
            var (least, most) = (whole.LeastSeats, whole.IsCapped ? whole.MostSeats : (int?)null);
            if (seats < least || seats > most || (least is null && entries[parts.Key].Value["seats"] is not null && seats != whole.Seats))
                context.Diagnostics.Error(
                    "APP211",
                    whole.Span,
                    $"The parts of {whole.Name} have {seats} seats together, which does not fit its own number.",
                    repair: $"Add a part for any other seats, or leave out the number of {whole.Name}."
                );
            organs[parts.Key] = whole with
            {
                Joins = [.. parts.Select(p => p.Id)],
                Seats = seats,
                MostSeats = most ?? parts.Sum(p => p.MostSeats),
            };
            foreach (var part in parts)
                organs[part.Id.Index] = Inheriting(part, whole, entries[part.Id.Index].Value);
        }
        // The whole has no seat that it could give to its leader, who must therefore have one in a part.
        foreach (
            var office in organs
                .Where(o => o.OfficeOf is { } body && organs[body.Index].Joins.Any(j => organs[j.Index].PartOf == body))
                .ToList()
        )
            organs[office.Id.Index] = office with
            {
                Closed = true,
                Pool = office.Pool.IsEmpty ? organs[office.OfficeOf!.Value.Index].Joins : office.Pool,
            };
    }

    /// <summary>Complains of people and sentences that must name one part and do not.</summary>
    public static void Check(BindingContext context, Scenario scenario)
    {
        var charter = scenario.Charter;
        foreach (var person in scenario.Cast.People)
        {
            var twice = person
                .Holds.Select(h => charter[h].PartOf)
                .OfType<OrganId>()
                .CountBy(w => w)
                .Where(w => w.Value > 1)
                .Select(w => w.Key);
            foreach (var whole in person.Holds.Where(charter.HasParts).Union(twice))
                Ask(person.Span, $"{person.Name} must sit in exactly one part of {charter[whole].Name}.", whole);
        }
        var rules = charter
            .Clauses.Where(c => c.DefaultOf is null)
            .SelectMany(c => c.Rules.Select(r => (Clause: c.Id, c.Span, Rule: r)))
            .Concat(scenario.Events.SelectMany(e => e.Happening.Enacts.Select(x => (x.Clause, e.Span, x.Rule))));
        foreach (var (clause, span, rule) in rules)
        {
            foreach (var whole in SeatsIn(rule).Where(charter.HasParts).Distinct())
                Ask(span, $"Clause {clause} does not say which seats of {charter[whole].Name} it is about.", whole);
        }

        void Ask(SourceSpan place, string message, OrganId whole) =>
            context.Diagnostics.Error(
                "APP622",
                place,
                message,
                repair: $"Name the part: {string.Join(" or ", charter[whole].Joins.Select(p => charter[p].Name))}."
            );
    }

    private static IEnumerable<OrganId> SeatsIn(Rule rule) =>
        rule switch
        {
            SelectionRule selection => selection.Fills,
            Power { Resizes: { } body } => [body],
            Power => rule.Influences.Where(i => i.Hold is Hold.Confirm or Hold.Remove or Hold.Expel).Select(i => i.To),
            _ => rule
                .Norms.OfType<RotationNorm>()
                .Select(n => n.Portion.Of)
                .Concat(rule.Norms.OfType<EligibilityNorm>().Where(n => n.Kind == Eligibility.MustHaveHeld).Select(n => n.Other)),
        };

    private static bool HasPlainSeats(Organ organ) => organ is { Joins.IsEmpty: true, IsOffice: false, Count: null, Counted: false };

    private static Organ Inheriting(Organ part, Organ whole, Node said)
    {
        return part with
        {
            Term = From("term").Term,
            ServesAtPleasure = From("term").ServesAtPleasure,
            Meets = From("meets").Meets,
            Rank = From("rank").Rank,
            Turnover = From("turnover").Turnover,
            Turnout = From("turnout").Turnout,
            Pool = From("pool").Pool,
            Closed = From("closed").Closed,
            StartsFull = From("starts full").StartsFull,
            YearsServed = From("years served").YearsServed,
            AgeAtEntry = From("age at entry").AgeAtEntry,
        };

        Organ From(string key) => said[key] is null ? whole : part;
    }
}
