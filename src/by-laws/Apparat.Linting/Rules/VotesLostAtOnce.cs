namespace Apparat.Linting;

/// <summary>A vote is lost on the first day of arrears, and the list of voters is kept by people whom those voters elect.</summary>
internal sealed class VotesLostAtOnce : LintRule
{
    public override string Id => "BAL006";

    public override string Title => "those who face election can strike voters off for late dues";

    public override LintCategory Category => LintCategory.Ballots;

    public override string Source => "Robert's Rules of Order, section 45, voting rights of a member in arrears";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from arrears in charter.Norms<ArrearsNorm>()
        where arrears.Norm.Grace is null
        let members = arrears.Norm.Members
        from roll in charter.NormsOn<RollNorm>(members)
        where charter.JudgedBy(members).Any(e => charter.IsUnder(roll.Norm.By, e.Held))
        select Found(
            $"{charter.Name(members)} can lose their votes on the first day that dues are late, and the list of voters is kept by {charter.Name(roll.Norm.By)}, whose position depends on those votes",
            [charter.Name(members), charter.Name(roll.Norm.By)],
            charter.Said([arrears.Name, roll.Name])
        );
}
