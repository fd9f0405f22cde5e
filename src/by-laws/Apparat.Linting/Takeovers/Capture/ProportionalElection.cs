namespace Apparat.Linting;

/// <summary>An election by single transferable vote. To win w of s seats takes more than w/(s+1) of the votes, so a bare majority may never have control.</summary>
/// <param name="Share">The smallest share of the votes that ends with most seats.</param>
/// <param name="Wins">The seats that it wins of each class, in the order in which they retire.</param>
internal sealed record ProportionalElection(Majority Share, ImmutableArray<int> Wins)
{
    /// <summary>Null if the rule counts in another way.</summary>
    public static ProportionalElection? Of(LintContext charter, Rule rule, OrganId body)
    {
        if (!rule.AllEffects().Any(stated => stated.Effect is BallotCount { Method: TransferableCount }))
            return null;
        var organ = charter.Seated(body);
        var classes = CaptureTime.Rotation(charter.Graph, organ)?.Classes ?? [organ.Seats];
        var shares =
            from seats in classes.Distinct()
            from won in Enumerable.Range(1, seats)
            orderby (double)won / (seats + 1)
            select new ProportionalElection(
                new(won, seats + 1, Strict: true, MajorityBase.Voting),
                [.. classes.Select(size => (int)(won * (size + 1L) / (seats + 1)))]
            );
        return shares.FirstOrDefault(share => 2 * share.Wins.Sum() > organ.Seats);
    }

    /// <summary>The votes that win control of a body under a rule of any kind.</summary>
    public static Majority ToControl(LintContext charter, Rule rule, OrganId body) =>
        Of(charter, rule, body)?.Share ?? rule.By(rule.Decider!.Value).Majority;

    /// <summary>The same for the body that some voters win most easily; null if they elect none.</summary>
    public static Majority? EasiestFor(LintContext charter, OrganId voters) =>
        (
            from election in charter.ElectionsBy(voters)
            let rule = (SelectionRule)charter.ProvisionOf(election.Name)
            from body in rule.Fills
            select (Majority?)ToControl(charter, rule, body)
        ).MinBy(majority => majority!.Value.Needed(charter.SizeOf(voters)));
}
