namespace Apparat.Linting;

/// <summary>So few turn up that even all of them together are not the majority asked for.</summary>
internal sealed class UnreachableMajority : LintRule
{
    public override string Id => "MTG001";

    public override string Title => "a majority that is impossible to reach";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "Robert's Rules of Order, section 44, bases of a vote";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, rule) in charter.Rules)
        {
            if ((rule as SelectionRule)?.Electors is not { } body)
            {
                if (rule is not Power power)
                    continue;
                body = power.Holder;
            }
            var majority = rule.By(body).Majority;
            var members = charter.Graph.WhoMeets(body);
            if (majority.Base is not (MajorityBase.Members or MajorityBase.Seats) || charter.Charter[members].Turnout is not { } turnout)
                continue;
            // Those who stay away still vote by proxy.
            if (charter.Norms<ProxyNorm>().Any(p => charter.Graph.WhoMeets(p.Norm.Body) == members))
                continue;
            if (charter.NormsOn<WrittenConsentNorm>(body).Any(w => !w.Norm.Majority.IsUnanimous && w.Norm.Covers(rule)))
                continue;
            var needed = (double)majority.Numerator / majority.Denominator;
            var fullest = MemberMeeting.Of(charter.Graph, body, majority, p => p == turnout ? charter.PriorOf(p).High : charter.Mean(p));
            // Votes that organs hold are always cast.
            var most = fullest.Held == 0 ? charter.PriorOf(turnout).High : (double)fullest.Present / fullest.Members;
            if (most > needed || (most == needed && !majority.Strict))
                continue;
            yield return Found(
                Invariant(
                    $"{charter.Name(body)} can never reach this majority: it takes {(majority.Strict ? "more than " : "")}{needed:0%} of all {(fullest.Held == 0 ? "members" : "votes")}, and at most {most:0%} {(fullest.Held == 0 ? "come" : "are cast")}"
                ),
                [charter.Name(body)],
                [charter.Said(name), charter.Missing(members, $"turnout {charter.PriorOf(turnout).Notation}")]
            );
        }
    }
}
