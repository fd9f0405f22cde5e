namespace Apparat.Linting;

/// <summary>The rules set no quorum, so only the law can supply one.</summary>
internal sealed class SilentOnQuorum : LintRule
{
    public override string Id => "GAP004";

    public override string Title => "the rules set no quorum";

    public override LintCategory Category => LintCategory.Silence;

    public override Severity Severity => Severity.Note;

    public override string Source => "Robert's Rules of Order, section 40, quorum";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var known = charter.Norms<QuorumNorm>().Select(q => charter.Graph.WhoMeets(q.Norm.Body)).ToHashSet();
        // An electorate of millions votes and does not meet; where votes are counted against all who might vote, absence is a no.
        var silent = charter
            .VotingBodies.Where(b =>
                !known.Contains(charter.Graph.WhoMeets(b.Id)) && (b.Count is null || charter.SizeOf(b.Id) <= MemberMeeting.LargestGroup)
            )
            .Where(b =>
                charter
                    .ActsOf(b.Id)
                    .Any(a =>
                        a.Rule.NormOf<MatterQuorumNorm>() is null
                        && a.Rule.By(b.Id).Majority.Base is not (MajorityBase.Members or MajorityBase.Seats)
                    )
            )
            .ToList();
        if (silent.Count > 0)
        {
            yield return Found(
                $"The rules set no quorum for {string.Join(", ", silent.Select(b => b.Name))}",
                silent.Select(b => b.Name),
                silent.Select(b => charter.Missing(b.Id, "no quorum"))
            );
        }
    }
}
