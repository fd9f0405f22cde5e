namespace Apparat.Linting;

/// <summary>Nominations close before members need to be told that there is an election.</summary>
internal sealed class NoticeTooShort : LintRule
{
    public override string Id => "BAL003";

    public override string Title => "an election is announced after nominations close";

    public override LintCategory Category => LintCategory.Ballots;

    public override string Source => "Robert's Rules of Order, section 46, nominations";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, rule, norm) in charter.Norms<NominationNorm>())
        {
            if (norm.DaysBefore is not { } closes)
                continue;
            foreach (
                var (election, elects) in charter.Graph.Index.Filling(norm.To).Where(r => r.Head is SelectionRule { OnlyVacancies: false })
            )
            {
                var electors = ((SelectionRule)elects).Electors;
                var notices = charter
                    .NormsOn<CallNorm>(electors)
                    .Select(c => (c.Name, Rule: charter.Graph.Index[c.Name].Head))
                    .Append((Name: election, Rule: elects))
                    .SelectMany(r => r.Rule.Tails.Select(t => (r.Name, Days: t.NoticeDays)))
                    .Where(n => n.Days < closes);
                foreach (var (told, days) in notices)
                {
                    yield return Found(
                        $"Nominations for {charter.Name(norm.To)} close {closes} days before the election, but it is announced only {days} days before",
                        [charter.Name(norm.To)],
                        charter.Said([name, told])
                    );
                }
            }
        }
    }
}
