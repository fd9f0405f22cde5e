namespace Apparat.Linting;

/// <summary>An appeal goes back to those who decided, or to people they chose.</summary>
internal sealed class OwnAppealJudge : LintRule
{
    public override string Id => "TEN004";

    public override string Title => "the people who decided also hear the appeal";

    public override LintCategory Category => LintCategory.Tenure;

    public override string Source => "Dr Bonham's Case 1610: nobody may judge in their own cause";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<AppealNorm>())
        {
            var (judge, decided) = (charter.Name(norm.By), charter.Name(norm.Against));
            var appointees = charter.AppointeesOf(norm.Against);
            // Those who decided may also be most of a larger meeting, or of the smaller body that hears the appeal.
            var same = charter.Graph.Actors(norm.Against).Select(a => a.Node).ToHashSet();
            var own = charter.Graph.Actors(norm.By).Where(a => same.Contains(a.Node)).Sum(a => a.Part) > 0.5;
            // A body may judge its own chair.
            if (charter.Charter[norm.Against].OfficeOf == norm.By || (!own && !appointees.Include(norm.By)))
                continue;
            var expels = charter
                .Graph.Edges.Where(e => e.Holder == norm.Against && e.Hold is Hold.Expel or Hold.Remove)
                .Select(e => e.Provision);
            yield return Found(
                norm.By == norm.Against ? $"{judge} can reject every appeal against decisions of {judge}"
                    : own ? $"{judge} can reject every appeal against decisions of {decided}, where the same people sit"
                    : $"{charter.Through(appointees.Between(norm.By))}{decided} can choose who sits in {judge}, where appeals against {decided} are heard",
                [judge, .. appointees.Include(norm.By) ? appointees.Between(norm.By).Select(charter.Name) : [], decided],
                charter.Said([name, .. expels, .. own ? [] : appointees.ProvisionsTo(norm.By)]),
                "An appeal to the members, or to people drawn by lot, would stop that."
            );
        }
    }
}
