namespace Apparat.Linting;

/// <summary>A body that may remove, expel or confirm people is chosen by those same people.</summary>
internal sealed class OverseerChosenByOverseen : LintRule
{
    public override string Id => "CAP003";

    public override string Title => "a body chooses the people who oversee it";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Fama and Jensen 1983, \"separation of decision and control\"";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var pairs = charter
            // One of many in a joint meeting oversees nobody alone, nor chooses anybody.
            .Graph.Edges.Where(e => e.Hold is Hold.Remove or Hold.Expel or Hold.Confirm && e.From != e.To && e.Part > 0.5)
            .GroupBy(e => (Overseer: e.From, Overseen: e.To));
        var told = new HashSet<string>();
        foreach (var over in pairs)
        {
            var fills = charter
                .OrdinaryBetween(over.Key.Overseen, over.Key.Overseer)
                .Where(e => e.Hold == Hold.Fill && e.Part > 0.5)
                .ToList();
            if (fills.Count == 0)
                continue;
            told.UnionWith(over.Select(e => e.Provision));
            var (overseer, overseen) = (charter.Graph.Nodes[over.Key.Overseer].Name, charter.Graph.Nodes[over.Key.Overseen].Name);
            yield return Judged(
                charter,
                Found(
                    Message(charter, over.First(), overseer, overseen, ""),
                    [overseer, overseen],
                    charter.Said(fills.Concat(over).Select(e => e.Provision))
                ),
                over.First(),
                over.First().Holder
            );
        }
        foreach (var finding in AtARemove(charter, told))
            yield return finding;
    }

    // Those who oversee were chosen by others whom the overseen had chosen.
    private IEnumerable<Finding> AtARemove(LintContext charter, HashSet<string> told)
    {
        foreach (
            var over in charter
                .Graph.Edges.Where(e => e.Hold is Hold.Remove or Hold.Expel or Hold.Confirm && e.From != e.To)
                .DistinctBy(e => (e.Holder, e.Held, e.Provision))
                .GroupBy(e => (e.Holder, Held: charter.Graph.WhoMeets(e.Held)))
        )
        {
            var chosen = charter.AppointeesOf(over.Key.Held);
            var fillsDirectly = charter
                .OrdinaryBetween(charter.Graph[over.Key.Held].Index, charter.Graph[over.Key.Holder].Index)
                .Any(e => e.Hold == Hold.Fill);
            // In a body with several groups of seats, those filled directly and through others count together.
            var hasGroups = charter.Charter[over.Key.Holder].Joins.Length > 1;
            if (fillsDirectly && (!hasGroups || over.Any(e => told.Contains(e.Provision))))
                continue;
            if (!chosen.Include(over.Key.Holder) || chosen.Between(over.Key.Holder) is not [var first, ..] between)
                continue;
            // Bodies that choose one another are a circle of their own, and each has a hold on the next.
            if (charter.AppointeesOf(over.Key.Holder).Include(over.Key.Held))
                continue;
            if (fillsDirectly)
                (first, between) = (over.Key.Holder, []);
            var (overseer, overseen) = (charter.Name(over.Key.Holder), charter.Name(over.Key.Held));
            yield return Judged(
                charter,
                Found(
                    charter.IsMembership(over.Key.Held)
                        ? Message(charter, over.First(), charter.Name(first), overseen, charter.Through(between.Add(over.Key.Holder)[1..]))
                        : Message(charter, over.First(), overseer, overseen, charter.Through(between)),
                    [overseer, overseen, .. between.Select(charter.Name)],
                    charter.Said([.. chosen.ProvisionsTo(over.Key.Holder), .. over.Select(e => e.Provision)])
                ),
                over.First(),
                first
            );
        }
    }

    // Members are not overseen by those they elect: they can be thrown out of their own electorate.
    private static string Message(LintContext charter, InfluenceEdge over, string overseer, string overseen, string through) =>
        charter.IsMembership(over.Held) && over.Hold != Hold.Confirm
            ? $"{through}{overseer} can {(over.Hold == Hold.Remove ? "remove or suspend" : "expel")} people from {overseen}, and so decide who elects {overseer}"
            : $"{through}{overseen} can choose who sits in {overseer}, the body that is meant to oversee {overseen}";

    // An appeal stops the worst, but not one to those behind the decision or to people they chose.
    private static Finding Judged(LintContext charter, Finding finding, InfluenceEdge over, OrganId behind)
    {
        var appeal = charter
            .Norms<AppealNorm>()
            .FirstOrDefault(a =>
                charter.SameMeet(a.Norm.Against, over.Holder)
                && !charter.IsUnder(a.Norm.By, over.Holder)
                && !charter.IsUnder(a.Norm.By, behind)
            );
        return appeal.Norm is null
            ? finding
            : finding with
            {
                Severity = Severity.Note,
                Notes = [.. finding.Notes, $"{charter.Name(appeal.Norm.By)} can overturn the decision on appeal (clause {appeal.Name})."],
            };
    }
}
