namespace Apparat.Linting;

/// <summary>One employer, family or region can win every seat that members elect.</summary>
internal sealed class NoAffiliationCap : LintRule
{
    public override string Id => "GAP006";

    public override string Title => "people from one employer or region can take every seat";

    public override LintCategory Category => LintCategory.Silence;

    public override Severity Severity => Severity.Note;

    public override string Source => "GNOME Foundation by-laws, affiliation cap";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, rule) in charter.Rules)
        {
            if (
                rule is not SelectionRule { OnlyVacancies: false, Electors: { } electors } elects
                || charter.Charter[charter.Graph.WhoMeets(electors)].Count is null
            )
                continue;
            // Where organs hold the votes, or millions have them, no employer's people decide; nor where everybody has to agree.
            if (
                AffiliationBlocStory.People(charter, electors, rule.By(electors).Majority).AtMeans is null or > MemberMeeting.LargestGroup
                || rule.By(electors).Majority.IsUnanimous
            )
                continue;
            foreach (
                var body in elects.Fills.Where(b =>
                    charter.Charter[b].Count is null && charter.SizeOf(b) >= 3 && charter.MostSharing(b) >= charter.SizeOf(b)
                )
            )
                yield return Found(
                        $"People from one employer, family or region could take all {charter.SizeOf(body)} seats of {charter.Name(body)}: nothing limits how many",
                        [charter.Name(body)],
                        [charter.Said(name)]
                    )
                    .By(charter, () => AffiliationBlocStory.Of(charter, electors, ProportionalElection.ToControl(charter, rule, body)));
        }
    }
}
