namespace Apparat.Linting;

/// <summary>A body can end the organisation over the heads of its members, or with fewer votes than it takes to change one rule.</summary>
internal sealed class EasyDissolution : LintRule
{
    public override string Id => "CAP015";

    public override string Title => "the organisation is too easy to dissolve";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "German Civil Code, section 41: the members dissolve an association, by three quarters of the votes";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, rule, norm) in charter.Norms<DissolutionNorm>())
        {
            if (norm.ConfirmedBy is not null || charter.NormsOn<ReferendumNorm>(norm.By).Any())
                continue;
            var body = charter.Name(norm.By);
            var electors = charter
                .Charter.SeatsOf(norm.By)
                .SelectMany(charter.JudgesOf)
                .FirstOrDefault(e => charter.Charter.HasCountedMembers(e.Holder));
            if (electors is not null && !charter.Charter.HasCountedMembers(norm.By))
            {
                yield return Found(
                    $"{body} can dissolve the organisation without asking {charter.Name(electors.Holder)}",
                    [body],
                    [charter.Said(name)],
                    $"It takes {Votes(charter, rule)} of {charter.SizeOf(norm.By)} votes."
                );
                continue;
            }
            var amending = charter.Norms<AmendmentNorm>().Where(a => charter.SameMeet(a.Norm.By, norm.By)).ToList();
            if (
                amending.Count > 0
                && amending.TrueForAll(a => a.Norm.Meetings >= norm.Meetings && Votes(charter, a.Rule) > Votes(charter, rule))
            )
                yield return Found(
                    $"In {body}, {Votes(charter, rule)} votes can dissolve the organisation, but it takes {amending.Min(a => Votes(charter, a.Rule))} to change a rule",
                    [body],
                    charter.Said([name, .. amending.Select(a => a.Name)])
                );
        }
    }

    private static int Votes(LintContext charter, Rule rule)
    {
        var body = rule.Decider!.Value;
        var majority = rule.By(body).Majority;
        return majority.Needed(
            majority.Base is MajorityBase.Members or MajorityBase.Seats
                ? charter.SizeOf(body)
                : Math.Max(charter.UsuallyPresent(body), charter.QuorumFor(rule))
        );
    }
}
