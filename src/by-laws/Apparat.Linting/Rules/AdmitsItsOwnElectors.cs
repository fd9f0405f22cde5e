namespace Apparat.Linting;

/// <summary>Those who are elected decide who may elect them.</summary>
internal sealed class AdmitsItsOwnElectors : LintRule
{
    public override string Id => "CAP008";

    public override string Title => "a body decides who can vote for it";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "NSW model constitution for associations: the committee decides applications";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (
            var (name, _, norm) in charter.Norms<AdmissionNorm>().Where(a => charter.Graph[a.Norm.By] != charter.Graph[a.Norm.Members])
        )
        {
            var (by, members) = (charter.Name(norm.By), charter.Name(norm.Members));
            var elects = charter
                .OrdinaryBetween(charter.Graph[norm.Members].Index, charter.Graph[norm.By].Index)
                .Where(e => e.Hold == Hold.Fill)
                .ToList();
            var chosen = charter.AppointeesOf(charter.Graph.WhoMeets(norm.Members));
            if (elects.Count > 0)
                yield return Found(
                        $"{by} can decide who joins {members}, and so who elects {by}",
                        [by, members],
                        charter.Said([name, .. elects.Select(e => e.Provision)])
                    )
                    .By(charter, () => NewMemberStory.Of(charter, norm.Members, friends: true));
            else if (chosen.Include(norm.By) && chosen.Between(norm.By) is [var elected, .. var between])
                yield return Found(
                        $"{charter.Through(between.Add(norm.By))}{charter.Name(elected)} can decide who joins {members}, and so who elects {charter.Name(elected)}",
                        [charter.Name(elected), .. between.Select(charter.Name), by, members],
                        charter.Said([.. chosen.ProvisionsTo(norm.By), name])
                    )
                    .By(charter, () => NewMemberStory.Of(charter, norm.Members, friends: true));
        }
    }
}
