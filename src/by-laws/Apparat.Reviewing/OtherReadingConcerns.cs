using Apparat.Language;
using Apparat.Linting;
using Apparat.Model;
using Apparat.Model.Charters;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The weak points that a document has if a less likely reading of it is the right one.</summary>
internal static class OtherReadingConcerns
{
    /// <summary>Each comes with the rules as they would then be. The linter finds it there, so it keeps its fingerprint once it is confirmed.</summary>
    public static IEnumerable<(ReviewContext Rules, ConcernWithEvidence Told)> Of(ReviewContext rules, Func<Finding, bool> isWanted)
    {
        if (rules.Scenario.Checks is not { MayMean.IsEmpty: false } checks)
            yield break;
        var (writer, claims) = (new SentenceWriter(ActiveLexicon.Of(rules.Scenario), rules.Scenario), rules.Doubts.Claims);
        foreach (var clause in rules.Scenario.Charter.Clauses)
        {
            foreach (var rule in checks.MayMean.GetValueOrDefault(clause.Id.Text, []).Select(writer.Read).OfType<Rule>())
            {
                if (claims.Of(rule).ToList() is not [{ Question: var id }, ..] || checks.Confirmed.ContainsKey(id.Id))
                    continue;
                var other = new ReviewContext(With(rules.Scenario, claims, id, clause, rule), rules.Source, rules.Charter.Cancel);
                var findings = other.Findings.Where(f => f.Evidence.Any(e => e.Clause == clause.Id));
                foreach (
                    var told in ConcernBuilder
                        .Tell(other, findings.Where(isWanted))
                        .Where(told => told.Doubts.Any(doubt => doubt.Fact == id))
                )
                    yield return (other, told with { Against = id });
            }
        }
    }

    private static Scenario With(Scenario scenario, ScenarioToPage claims, RuleQuestion id, Clause place, Rule rule)
    {
        var clauses = scenario.Charter.Clauses.Select(clause =>
        {
            var rest = clause
                .Rules.Select(old => claims.Of(old).Any(claim => claim.Question == id) ? claims.Without(old, id) : old)
                .OfType<Rule>();
            return clause.Id == place.Id ? clause with { Rules = [.. rest, rule], Aside = null } : clause with { Rules = [.. rest] };
        });
        return scenario with
        {
            Charter = Composition.SpellOut(scenario.Charter with { Clauses = [.. clauses] }),
            Checks = scenario.Checks! with { RoughlySure = scenario.Checks.RoughlySure.Remove(id.Id) },
        };
    }
}
