namespace Apparat.Linting;

/// <summary>An even number of votes can split in half, and nothing says what then.</summary>
internal sealed class SilentOnDeadlock : LintRule
{
    public override string Id => "GAP005";

    public override string Title => "the rules do not say what happens if a vote is tied";

    public override LintCategory Category => LintCategory.Silence;

    public override Severity Severity => Severity.Note;

    public override string Source => "By-laws of a Scottish statutory board, casting vote";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var settled = charter.Norms<CastingVoteNorm>().Select(c => c.Norm.Body).ToHashSet();
        var even = charter
            .VotingBodies.Where(b =>
                !OfMembers(charter, b) && charter.SizeOf(b.Id) % 2 == 0 && !settled.Contains(b.Id) && !TiesAreSettled(charter, b)
            )
            .ToList();
        if (even.Count > 0)
        {
            yield return Found(
                $"Nothing says what happens if a vote is tied in {string.Join(", ", even.Select(b => b.Name))}",
                even.Select(b => b.Name),
                even.Select(b => charter.Missing(b.Id, $"{charter.SizeOf(b.Id)} seats"))
            );
        }
    }

    // Of members nobody knows how many come, an even number or an odd one.
    private static bool OfMembers(LintContext charter, Organ body) =>
        charter.IsMembership(body.Id) || body.Joins.Any(j => OfMembers(charter, charter.Charter[j]));

    // Where more than half of the votes is asked for, an even split is no tie: the motion fails, or nobody is elected yet.
    private static bool TiesAreSettled(LintContext charter, Organ body)
    {
        var elections = charter.ActsOf(body.Id).Where(r => r.Rule is SelectionRule).ToList();
        if (elections.Count > 0)
            return elections.TrueForAll(r => r.Rule.Tails.Any(t => t.SettlesTies) || !IsSimple(r.Rule.By(body.Id).Majority));
        return !charter.ActsOf(body.Id).Any(r => r.Rule is Power && IsSimple(r.Rule.By(body.Id).Majority));
    }

    private static bool IsSimple(Majority majority) =>
        2 * majority.Numerator <= majority.Denominator && majority.Base is (MajorityBase.Voting or MajorityBase.Present);
}
