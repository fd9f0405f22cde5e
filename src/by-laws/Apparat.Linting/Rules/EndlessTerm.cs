namespace Apparat.Linting;

/// <summary>No term is set, and nobody but the holders themselves can end one.</summary>
internal sealed class EndlessTerm : LintRule
{
    public override string Id => "TEN002";

    public override string Title => "a term never ends";

    public override LintCategory Category => LintCategory.Tenure;

    public override string Source => "Brutus XV, 1788, on judges whom no power can control";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var organ in charter.FilledOrgans.Where(o => !charter.HasTerm(o)))
        {
            var removers = charter.RemoversOf(organ).ToList();
            // A body may also remove its own chair.
            if (removers.Exists(e => e.From != e.To || charter.Charter[e.Held].OfficeOf == e.Holder))
                continue;
            var who = organ.Voters == 1 ? $"The holder of {organ.Name} stays" : $"People in {organ.Name} stay";
            var until = charter.NormsOn<RetirementAgeNorm>(organ.Id).Min(n => (int?)n.Norm.Years) is { } age
                ? $"until the age of {age}"
                : "for life";
            yield return Found(
                removers.Count == 0
                    ? $"{who} {until}: no term is set, and nobody can remove them"
                    : $"{who} {until}: no term is set, and nobody outside {organ.Name} can remove them",
                [organ.Name],
                [charter.Missing(organ.Id, "no term"), .. charter.Said(removers.Select(e => e.Provision))]
            );
        }
    }
}
