namespace Apparat.Linting;

/// <summary>The votes are counted by the people up for election, or by tellers they chose.</summary>
internal sealed class CountsOwnVotes : LintRule
{
    public override string Id => "BAL002";

    public override string Title => "candidates count their own votes";

    public override LintCategory Category => LintCategory.Ballots;

    public override string Source => "Robert's Rules of Order, section 45, tellers";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (name, _, norm) in charter.Norms<CountNorm>())
        {
            var (teller, body) = (charter.Name(norm.By), charter.Name(norm.To));
            var chosen = charter
                .OrdinaryBetween(charter.Graph[norm.To].Index, charter.Graph[norm.By].Index)
                .Where(e => e.Held == norm.By)
                .ToList();
            if (charter.Graph[norm.By] == charter.Graph[norm.To])
                yield return Found(
                        $"{teller} can decide a close election to {body} by counting the votes, and sits there",
                        [teller, body],
                        [charter.Said(name)]
                    )
                    .By(charter, () => VoteTellerStory.Of(charter, name, norm));
            else if (chosen.Count > 0)
                yield return Found(
                        $"{body} can choose who counts the votes in elections to {body}: {teller}",
                        [teller, body],
                        charter.Said([name, .. chosen.Select(e => e.Provision)])
                    )
                    .By(charter, () => VoteTellerStory.Of(charter, name, norm));
        }
    }
}
