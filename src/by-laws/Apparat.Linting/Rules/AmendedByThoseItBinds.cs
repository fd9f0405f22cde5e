namespace Apparat.Linting;

/// <summary>A body can change the rules alone, so it can lift any limit that they put on it.</summary>
internal sealed class AmendedByThoseItBinds : LintRule
{
    public override string Id => "CAP007";

    public override string Title => "a body can change the rules that limit it";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Elster 2000, \"Ulysses Unbound\": constitutions that bind their makers";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<AmendmentNorm>())
        {
            if (norm is not { By: { } body, Clauses.IsEmpty: true } || charter.SizeOf(body) == 0)
                continue;
            var node = charter.Graph[body];
            // Members nobody chooses, also met with others of whom there are fewer, are bound by nobody but themselves; another may have to
            // confirm, or may object.
            if (
                charter.Graph.Actors(body).Where(a => IsSovereign(charter, charter.Graph.Nodes[a.Node])).Sum(a => a.Part) > 0.5
                || new[] { norm.ConfirmedBy, norm.Objector }
                    .OfType<OrganId>()
                    .Concat(charter.NormsOn<ReferendumNorm>(body).Select(r => r.Norm.Voters))
                    .Any(o => charter.Graph[o] != node)
            )
                continue;
            yield return Found(
                $"{charter.Name(body)} can change the rules that bind it, and nobody else has to agree",
                [charter.Name(body)],
                [charter.Said(name)]
            );
        }
    }

    private static bool IsSovereign(LintContext charter, InfluenceNode node) =>
        charter.Graph.Roots.Contains(node) || node.Organs.Any(o => charter.Charter[o].Count is not null);
}
