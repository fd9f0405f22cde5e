namespace Apparat.Linting;

/// <summary>A clause gives work to an organ, but none says who sits in it.</summary>
internal sealed class NobodyFills : LintRule
{
    public override string Id => "GAP001";

    public override string Title => "no clause says who fills a body or office";

    public override LintCategory Category => LintCategory.Silence;

    public override string Source => "Fuller 1964, laws that cannot be complied with";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var filled = charter.Filled.ToHashSet();
        foreach (var organ in charter.Graph.Organs.Where(o => o.Joins.IsEmpty && o.Count is null && !filled.Contains(o.Id)))
        {
            if (organ.OfficeOf is { } body && filled.Contains(body))
                continue;
            var acts = charter
                .Graph.EdgesFrom(charter.Graph[organ.Id].Index)
                .Where(e => e.Holder == organ.Id)
                .Select(e => e.Provision)
                .Distinct()
                .ToList();
            if (acts.Count > 0)
            {
                yield return Found(
                    $"No clause says who fills {organ.Name}",
                    [organ.Name],
                    [charter.Missing(organ.Id, "no clause fills it"), .. charter.Said(acts)],
                    // Members are declared without seats.
                    organ.OfficeOf
                        is null
                    && organ.Seats == 1
                        ? "A body of members needs a count: {count: 500}."
                        : $"Say who does: <body> elects {organ.Name} by majority."
                );
            }
        }
    }
}
