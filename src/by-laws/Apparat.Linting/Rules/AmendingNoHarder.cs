namespace Apparat.Linting;

/// <summary>The majority that wins one election can also change the rules of the next.</summary>
internal sealed class AmendingNoHarder : LintRule
{
    public override string Id => "CAP012";

    public override string Title => "changing the rules is as easy as winning an election";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Elster 2000, \"Ulysses Unbound\": constitutions that bind their makers";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, rule, norm) in charter.Norms<AmendmentNorm>())
        {
            if (norm is not { By: { } body, Clauses.IsEmpty: true, Meetings: 1, ConfirmedBy: null, Objector: null })
                continue;
            // Nothing is harder than to have everyone agree.
            if (norm.Majority.IsUnanimous)
                continue;
            var asHard = charter
                .ElectionsBy(body)
                .Where(e =>
                    Share(norm.Majority) <= Share(e.Majority)
                    && (norm.Majority.Base <= e.Majority.Base || norm.Majority.Base == MajorityBase.Present)
                )
                .Where(e => charter.QuorumFor(rule) <= charter.QuorumFor((Rule)charter.ProvisionOf(e.Name)))
                .ToList();
            if (asHard.Count > 0)
                yield return Found(
                    $"In {charter.Name(body)}, the votes that win an election are enough to change the rules",
                    [charter.Name(body)],
                    charter.Said([name, .. asHard.Select(e => e.Name)])
                );
        }
    }

    private static double Share(Majority majority) =>
        BareMajorityThreshold.Includes(majority) ? 0.5 : (double)majority.Numerator / majority.Denominator;
}
