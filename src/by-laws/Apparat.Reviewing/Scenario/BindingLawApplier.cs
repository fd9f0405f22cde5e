using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Compares the clauses of a charter with the binding sections of its law, and takes out what they override.</summary>
internal sealed class BindingLawApplier(LintContext written)
{
    public static (Charter Charter, List<LawConflict> Conflicts) ApplyTo(Charter charter, Scenario scenario)
    {
        if (scenario.Law is not { Binding: [_, ..] binding })
            return (charter, []);
        var written = new LintContext(charter, priorOf: scenario.PriorOf);
        var (comparison, laws) = (new BindingLawApplier(written), written.Rules.Where(r => binding.Contains(r.Clause.Id)).ToList());
        var conflicts = new List<LawConflict>();
        return (
            charter with
            {
                Clauses =
                [
                    .. charter.Clauses.Select(c =>
                        c.DefaultOf is null ? c with { Rules = [.. c.Rules.Select((r, i) => InForce(c, r, i))] } : c
                    ),
                ],
            },
            conflicts
        );

        Rule InForce(Clause clause, Rule own, int index)
        {
            foreach (var (name, section, law) in laws)
            {
                if (comparison.Difference(clause, own, law) is not { } difference)
                    continue;
                conflicts.Add(
                    new(
                        Charter.SentenceName(clause, index),
                        own,
                        name,
                        BodyOf(law)!.Value,
                        difference,
                        DocumentIndex.CiteLaw(scenario, section)
                    )
                );
                return (own, law) switch
                {
                    (Dismisses all, Dismisses some) when all.Targets.RemoveRange(some.Targets) is [_, ..] rest => all with
                    {
                        Targets = rest,
                    },
                    (Recalls all, Dismisses some) when all.Targets.RemoveRange(some.Targets) is [_, ..] rest => all with { Targets = rest },
                    _ => new Overridden(),
                };
            }
            return own;
        }
    }

    private static OrganId? BodyOf(Rule rule) => rule.Decider ?? rule.Matters.FirstOrDefault().About;

    private static Majority MajorityOf(Rule rule) => rule.By(rule.Decider!.Value).Majority;

    private static bool Removes(Rule rule, ImmutableArray<OrganId> seats) =>
        rule.Influences.Any(i => i.Hold == Hold.Remove && seats.Contains(i.To));

    private static double ShareOf(Rule rule) => (double)MajorityOf(rule).Numerator / MajorityOf(rule).Denominator;

    private static bool CountsAll(Rule rule) => MajorityOf(rule).Base >= MajorityBase.Members;

    // A clause that names no majority leaves it to the law.
    private static string? Majorities(Rule own, Rule law, string matter) =>
        own.TailOf<Threshold>() is null
            ? null
            : $"asks for {QuantityWording.Of(MajorityOf(own))} for {matter}, but under the law it takes {QuantityWording.Of(MajorityOf(law))}";

    private string? Difference(Clause clause, Rule own, Rule law) =>
        (own, law) switch
        {
            (Amends, Amends) when !AmendsLesserRules(clause) => Reserved(own, law, "an amendment"),
            (Dissolves, Dissolves) => Reserved(own, law, "dissolution"),
            _ when !written.SameMeet(BodyOf(own), BodyOf(law)) => null,
            (Dismisses or Recalls, Dismisses right) when Removes(own, right.Targets) => Removal(own, right),
            (Requisitions call, Requisitions right) when written.SameMeet(call.Meeting, right.Meeting) && IsHarder(right) => Signatures(
                call.Who,
                right.Who
            ),
            (Quorum low, Quorum least) when People(low.Least) < People(least.Least) =>
                $"sets a quorum of {People(low.Least)}, but the law requires {People(least.Least)}",
            (NoProxy, Proxy) => $"forbids proxies, but the law allows them for {The(law)}",
            (Proxy, NoProxy) => $"allows proxies, but the law forbids them for {The(law)}",
            _ => null,
        };

    // A clause may make such a decision harder than the law does, but not easier.
    private string? Reserved(Rule own, Rule law, string matter) =>
        written.SameMeet(own.Decider, law.Decider) ? (ShareOf(own) < ShareOf(law) ? Majorities(own, law, matter) : null)
        : written.SameMeet(own.TailOf<Consent>()?.Body, law.Decider) ? null
        : $"leaves {matter} to {The(own)}, but under the law it takes {QuantityWording.Of(MajorityOf(law))} of {The(law)}";

    private string? Removal(Rule own, Dismisses law)
    {
        if ((ShareOf(own), CountsAll(own)) != (ShareOf(law), CountsAll(law)) && Majorities(own, law, "a removal") is { } other)
            return other;
        if (own.TailOf<Consent>() is { } consent && law.TailOf<Consent>() is null)
            return $"makes a removal depend on {written.Charter[consent.Body].NameInText}, but the law does not";
        var isOnlyForCause = OwnRules.All(r =>
            !written.SameMeet(r.Rule.Decider, law.Body) || !Removes(r.Rule, law.Targets) || r.Rule.TailOf<Cause>() is not null
        );
        return isOnlyForCause && law.TailOf<Cause>() is null ? "asks for a reason for a removal, but the law needs none" : null;
    }

    private string Signatures(Portion own, Portion law) =>
        own.Quantity.IsShare && law.Quantity.IsShare
            ? $"needs {QuantityWording.Of(own.Quantity)} of the members to demand a meeting, but the law needs only {QuantityWording.Of(law.Quantity)}"
            : $"needs {People(own)} of {written.SizeOf(own.Of)} members to demand a meeting, but the law needs only {People(law)}";

    // Whether a fixed number is more than the law's share is not known while the number of members is assumed.
    private bool IsHarder(Requisitions right) =>
        OwnRules
            .Select(r => r.Rule)
            .OfType<Requisitions>()
            .Where(r => written.SameMeet(r.Who.Of, right.Who.Of) && written.SameMeet(r.Meeting, right.Meeting))
            .All(r =>
                People(r.Who) > People(right.Who) && (r.Who.Quantity.IsShare || !written.Charter[r.Who.Of].Assumed.Contains("count"))
            );

    // The laws protect the founding document. Where a charter tells it from rules made under it, those may be changed more easily.
    private bool AmendsLesserRules(Clause clause) =>
        Names(clause, ByLawTopic.MadeRules)
        && !Names(clause, ByLawTopic.Articles)
        && written.Charter.Clauses.Any(c => Names(c, ByLawTopic.Articles));

    private static bool Names(Clause clause, ByLawTopic topic) => topic.IsIn(clause.Says ?? "");

    private IEnumerable<(string Name, Clause Clause, Rule Rule)> OwnRules => written.Rules.Where(r => r.Clause.DefaultOf is null);

    private int People(Portion portion) => portion.Quantity.In(written.SizeOf(portion.Of));

    private string The(Rule rule) => written.Charter[BodyOf(rule)!.Value].NameInText;

    /// <summary>Does nothing. It holds the place of a sentence, so that the others of its clause keep their names.</summary>
    internal sealed record Overridden : Limit
    {
        public override ImmutableArray<Reference> References => [];

        public override bool Concerns(OrganId organ) => false;
    }
}
