namespace Apparat.Linting;

/// <summary>Absence becomes a veto: those who would lose the vote leave the room.</summary>
internal sealed class QuorumBreakable : LintRule
{
    public override string Id => "MTG004";

    public override string Title => "a minority can break the quorum by staying away";

    public override LintCategory Category => LintCategory.Meetings;

    public override string Source => "Quorum-busting in legislatures: Oregon 2019-23, Texas 2021";

    internal override IEnumerable<Finding> Check(LintContext charter) => OfBodies(charter).Concat(OfMatters(charter));

    // Only where staying away takes fewer people than voting no.
    private IEnumerable<Finding> OfMatters(LintContext charter) =>
        from quorum in charter.Norms<MatterQuorumNorm>()
        let body = quorum.Norm.Body
        let usual = charter.UsuallyPresent(body)
        let absent = usual - quorum.Norm.Least.In(charter.SizeOf(body)) + 1
        where absent > 0 && absent < quorum.Rule.By(body).Majority.Blocking().Needed(usual)
        select Found(
            $"{absent} of the {usual} who usually come can keep {charter.Name(body)} from using clause {quorum.Name} by staying away",
            [charter.Name(body)],
            [charter.Said(quorum.Name)]
        );

    private IEnumerable<Finding> OfBodies(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<QuorumNorm>().Where(q => !q.Norm.Adjourned))
        {
            var (size, usual) = (charter.SizeOf(norm.Of), charter.UsuallyPresent(norm.Of));
            var needed = norm.Least.In(size);
            var absent = usual - needed + 1;
            // Half or more staying away is no minority; a quorum out of reach, or had from organs that hold votes, is another matter.
            if (absent <= 0 || 2 * absent >= usual || needed <= charter.Meeting(norm.Of, Majority.Simple).Held)
                continue;
            var body = charter.Name(norm.Body);
            var finding = Found(
                    $"{absent} of the {usual} {(charter.ByShares(norm.Of) ? "votes usually cast" : "who usually come")} can keep {body} from deciding by staying away",
                    [body],
                    [charter.Said(name)]
                )
                .By(charter, () => AbsenteeStories.Stopping(charter, name, norm));
            // No more than a majority of the whole is the usual rule: what makes it breakable is who stays at home anyway.
            yield return 2 * (needed - 1) <= size ? finding with { Severity = Severity.Note } : finding;
        }
    }
}
