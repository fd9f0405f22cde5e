namespace Apparat.Linting;

/// <summary>An elected body can remove its own members, and the people who elected them cannot.</summary>
internal sealed class VotersCannotRecall : LintRule
{
    public override string Id => "TEN006";

    public override string Title => "only a body itself can remove its elected members";

    public override LintCategory Category => LintCategory.Tenure;

    public override Severity Severity => Severity.Note;

    public override string Source => "UK Companies Act 2006, s. 168: members may remove a director";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from body in charter.FilledOrgans
        where body.Seats > 1 && charter.HasTerm(body)
        let removers = charter.RemoversOf(body).ToList()
        where removers.Count > 0 && removers.TrueForAll(e => e.From == e.To)
        let election = charter
            .Graph.OrdinarySelectionOf(body.Id)
            .FirstOrDefault(e => e.Hold == Hold.Fill && charter.IsMembership(charter.Graph.WhoMeets(e.Holder)))
        where election is not null
        select Found(
            $"Only {body.Name} itself can remove people from {body.Name}; the voters in {charter.Name(election.Holder)} cannot",
            [body.Name, charter.Name(election.Holder)],
            charter.Said(removers.Append(election).Select(e => e.Provision))
        );
}
