namespace Apparat.Linting;

/// <summary>Something must be done, but if it is not done nobody else may.</summary>
internal sealed class DutyWithoutDefault : LintRule
{
    public override string Id => "MTG006";

    public override string Title => "nobody can act if a duty is ignored";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "UK Companies Act 2006, s. 305: members call it if the directors do not";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<CallNorm>().Where(c => c.Norm.Duty))
        {
            var covered =
                charter.NormsOn<InitiativeNorm>(norm.Meeting).Any()
                || charter.NormsOn<CallNorm>(norm.Meeting).Any(c => charter.Graph[c.Norm.By] != charter.Graph[norm.By]);
            if (!covered)
                yield return Found(
                    $"{charter.Name(norm.By)} must call meetings of {charter.Name(norm.Meeting)}, but nobody else may call one if that duty is ignored",
                    [charter.Name(norm.By), charter.Name(norm.Meeting)],
                    [charter.Said(name)]
                );
        }
    }
}
