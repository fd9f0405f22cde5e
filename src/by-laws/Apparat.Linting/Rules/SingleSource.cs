namespace Apparat.Linting;

/// <summary>A body chooses or can remove an office, and what it sees comes from that office alone.</summary>
internal sealed class SingleSource : LintRule
{
    public override string Id => "INF002";

    public override string Title => "a body depends for information on the office it must judge";

    public override LintCategory Category => LintCategory.Information;

    public override string Source => "Weber 1922, official secrets; Aghion and Tirole 1997";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var papers in charter.Files.Where(e => e.From != e.To).GroupBy(e => e.To))
        {
            if (papers.Select(e => e.From).Distinct().Skip(1).Any())
                continue;
            var source = papers.First().From;
            var judges = charter
                .OrdinaryBetween(papers.Key, source)
                .Concat(charter.Graph.EdgesFrom(papers.Key).Where(e => e.Hold is Hold.Remove or Hold.Expel && e.To == source))
                .ToList();
            if (judges.Count == 0)
                continue;
            var (office, body) = (charter.Graph.Nodes[source].Name, charter.Graph.Nodes[papers.Key].Name);
            yield return Found(
                $"{body} can know only what {office} lets it know, and has to judge {office}",
                [body, office],
                charter.Said(papers.Concat(judges).Select(e => e.Provision))
            );
        }
    }
}
