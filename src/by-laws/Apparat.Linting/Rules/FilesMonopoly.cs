namespace Apparat.Linting;

/// <summary>The only office with the files on some people also appoints, nominates or dismisses them.</summary>
internal sealed class FilesMonopoly : LintRule
{
    public override string Id => "INF001";

    public override string Title => "one office alone has the files on people it helps to choose";

    public override LintCategory Category => LintCategory.Information;

    public override string Source => "Weber 1922, official secrets; Daniels 1960";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var alone = charter
            .Files.Where(e => e.From != e.To)
            .GroupBy(e => e.To)
            .Where(files => files.Select(e => e.From).Distinct().Count() == 1)
            .SelectMany(files => files);
        // One sentence may give the files of many: that is one monopoly.
        foreach (var clause in alone.GroupBy(e => (e.Provision, e.From)))
        {
            var held = clause.Select(e => e.To).ToHashSet();
            var picks = charter
                .Graph.EdgesFrom(clause.Key.From)
                .Where(e => held.Contains(e.To) && e.Hold is Hold.Fill or Hold.List or Hold.Remove or Hold.Expel)
                .ToList();
            if (picks.Count == 0)
                continue;
            var office = charter.Graph.Nodes[clause.Key.From].Name;
            var on = clause
                .Select(e => e.To)
                .Distinct()
                .Where(o => picks.Exists(e => e.To == o))
                .Select(o => charter.Graph.Nodes[o].Name)
                .ToList();
            yield return Found(
                $"{office} alone controls what {string.Join(", ", on)} can know, and has a hand in who sits there",
                [office, .. on],
                charter.Said(picks.Select(e => e.Provision).Prepend(clause.Key.Provision))
            );
        }
    }
}
